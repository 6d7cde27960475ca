package io.convoy.kafka.brokers;

import io.convoy.inventory.model.Plurals;
import io.convoy.inventory.model.Node;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.KafkaView.LiveBroker;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.Replicas;
import io.convoy.nodestatus.NodeLifecycle;
import io.convoy.nodestatus.ObservedNode;
import io.convoy.nodestatus.ObservedNode.Operation;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Derives the status of individual brokers from a snapshot of their cluster. It performs no I/O. */
record BrokerDiagnosis(KafkaView view) {

    /** Whether the inventory lists a node as part of the current cluster or of its target. */
    enum Standing {
        PRESENT,
        TO_COME
    }

    ObservedNode of(Node node, String datacenter, Standing standing) {
        Optional<LiveBroker> live = node.address().flatMap(view::brokerAt);
        return live.map(broker -> alive(node, datacenter, broker.id()))
                .orElseGet(() -> absent(node, datacenter, standing));
    }

    private ObservedNode alive(Node node, String datacenter, BrokerId id) {
        long adding = count(id, Replicas::adding);
        long removing = count(id, Replicas::removing);
        long lagging = view.partitions().stream()
                .map(PartitionState::replicas)
                .filter(replicas ->
                        replicas.present().contains(id) && !replicas.inSync().contains(id))
                .count();
        NodeLifecycle lifecycle = adding > 0 ? NodeLifecycle.REBUILDING : removing > 0 ? NodeLifecycle.LEAVING : NodeLifecycle.RUNNING;
        Optional<Operation> operation = adding + removing == 0
                ? Optional.empty()
                : Optional.of(new Operation("reassignment", OptionalDouble.empty(), OptionalLong.empty()));
        String reason = adding + removing > 0
                ? "Copies " + adding + " and drops " + Plurals.format(removing, "replica")
                : lagging > 0 ? Plurals.format(lagging, "replica is", "replicas are") + " not in sync" : "";
        return observed(node, datacenter, new Seen(lifecycle, operation, reason));
    }

    private long count(BrokerId id, Function<Replicas, Set<BrokerId>> which) {
        return view.partitions().stream()
                .filter(partition -> which.apply(partition.replicas()).contains(id))
                .count();
    }

    private ObservedNode absent(Node node, String datacenter, Standing standing) {
        if (standing == Standing.TO_COME) {
            return observed(node, datacenter, new Seen(NodeLifecycle.PLANNED, Optional.empty(), "It has not joined yet"));
        }
        Set<BrokerId> missed = missed();
        return observed(
                node,
                datacenter,
                missed.isEmpty()
                        ? new Seen(NodeLifecycle.DELETED, Optional.empty(), "It is gone, and no replica is missing")
                        : new Seen(
                                NodeLifecycle.UNREACHABLE,
                                Optional.empty(),
                                "No broker is alive at its address; replicas of brokers " + missed + " are missing"));
    }

    /**
     * Returns the brokers that have replicas but are not alive. The cluster does not know to which nodes they belong.
     */
    private Set<BrokerId> missed() {
        Set<BrokerId> holders = view.partitions().stream()
                .flatMap(partition -> partition.replicas().assigned().stream())
                .collect(Collectors.toCollection(HashSet::new));
        view.brokers().forEach(broker -> holders.remove(broker.id()));
        return holders;
    }

    private record Seen(NodeLifecycle lifecycle, Optional<Operation> operation, String reason) {}

    private static ObservedNode observed(Node node, String datacenter, Seen seen) {
        return new ObservedNode(
                node.name(),
                node.address().orElse(""),
                datacenter,
                node.rack(),
                seen.lifecycle(),
                seen.operation(),
                seen.lifecycle() == NodeLifecycle.RUNNING && seen.reason().isEmpty(),
                seen.reason());
    }
}
