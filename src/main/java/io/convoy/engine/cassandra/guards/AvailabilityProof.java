package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/**
 * Keeps clients from being sent to a datacenter whose nodes are down. A start of stopped clients tolerates one
 * down node, because waiting harms them more. So does a rollback, if every keyspace keeps its quorum without that node.
 */
@Singleton
public final class AvailabilityProof implements ClientGateProof {

    private final GuardClusterAccess clusterAccess;

    AvailabilityProof(GuardClusterAccess clusterAccess) {
        this.clusterAccess = clusterAccess;
    }

    @Override
    public String name() {
        return "availability";
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        ClientCutover cutover = ClientCutover.find(position).orElseThrow();
        String destination = cutover.destination();
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.getSharedLayout(context);
        Ring ring = layout.ring();
        int nodeCount = ring.peersIn(destination).size();
        if (nodeCount == 0) {
            return Optional.of(new Outcome.Blocked(
                    RunCode.NODES_DOWN,
                    "No node of " + destination + " is in the ring. Start its nodes",
                    ClientCutover.POLL_INTERVAL));
        }
        List<String> downNodes = clusterAccess.listDownNodes(context.cluster(), ring).stream()
                .filter(node -> node.datacenter().equals(destination))
                .map(Peer::address)
                .toList();
        boolean isUrgent = gate.action() == ClientGate.Action.START
                || (cutover.isRollback() && hasQuorumWithoutOneNode(layout, destination, context));
        int tolerated = isUrgent && nodeCount > 1 ? 1 : 0;
        return downNodes.size() <= tolerated
                ? Optional.empty()
                : Optional.of(new Outcome.Blocked(
                        RunCode.NODES_DOWN.toCondition(
                                String.join(", ", downNodes),
                                "Nodes of " + destination + " are down or cut off: " + String.join(", ", downNodes)),
                        ClientCutover.POLL_INTERVAL));
    }

    private static boolean hasQuorumWithoutOneNode(
            GuardClusterAccess.ReplicaLayout layout, String datacenter, StepContext context) {
        return layout.keyspaces().keySet().stream()
                .filter(keyspace -> !ClientCutover.isManaged(keyspace, context))
                .map(keyspace -> layout.countReplicas(keyspace, datacenter))
                .noneMatch(replicas -> replicas == 1 || replicas == 2);
    }
}
