package io.convoy.migration.nodestatus;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * The status of one node as Convoy reports it.
 *
 * @param address the node's address, or an empty string if none is known yet
 * @param member whether the node belongs to the cluster, which is false before it joins and after it has left
 * @param since when Convoy first saw the node in this life cycle stage
 * @param operation the node's current operation, with its progress rounded down to whole percent
 * @param reason why the node is not fully available, or an empty string if it is
 */
public record NodeStatus(
        String name,
        String address,
        String datacenter,
        String rack,
        boolean member,
        NodeLifecycle lifecycle,
        Instant since,
        Optional<ObservedNode.Operation> operation,
        boolean fullyAvailable,
        String reason) {

    static NodeStatus fromObservation(ObservedNode node, String name, Instant since) {
        return new NodeStatus(
                name,
                node.address(),
                node.datacenter(),
                node.rack(),
                node.lifecycle().isInService() && !node.hasLeft(),
                node.lifecycle(),
                since,
                node.operation().map(NodeStatus::roundProgress),
                node.fullyAvailable(),
                node.reason());
    }

    private static ObservedNode.Operation roundProgress(ObservedNode.Operation operation) {
        OptionalDouble progress = operation.progress().isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.floor(operation.progress().getAsDouble() * 100) / 100);
        return new ObservedNode.Operation(operation.kind(), progress, operation.etaSeconds());
    }

    NodeStatus markUnavailable(String newReason) {
        return fullyAvailable
                ? new NodeStatus(name, address, datacenter, rack, member, lifecycle, since, operation, false, newReason)
                : this;
    }

    NodeStatus withLifecycle(NodeLifecycle newLifecycle, Instant now, boolean stillMember, String newReason) {
        Instant stageStart = lifecycle == newLifecycle ? since : now;
        return new NodeStatus(
                name,
                address,
                datacenter,
                rack,
                stillMember,
                newLifecycle,
                stageStart,
                Optional.empty(),
                false,
                newReason);
    }

    /** Returns a copy without the estimated remaining time, which changes with every probe. */
    NodeStatus withoutEstimate() {
        Optional<ObservedNode.Operation> stableOperation = operation.map(
                current -> new ObservedNode.Operation(current.kind(), current.progress(), OptionalLong.empty()));
        return new NodeStatus(
                name, address, datacenter, rack, member, lifecycle, since, stableOperation, fullyAvailable, reason);
    }
}
