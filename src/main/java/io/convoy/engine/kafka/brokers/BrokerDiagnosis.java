package io.convoy.engine.kafka.brokers;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.KafkaView.LiveBroker;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import io.convoy.inventory.model.Node;
import io.convoy.migration.nodestatus.NodeLifecycle;
import io.convoy.migration.nodestatus.ObservedNode;
import io.convoy.migration.nodestatus.ObservedNode.Operation;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Derives the status of individual brokers from a snapshot of their cluster. It performs no I/O. */
record BrokerDiagnosis(KafkaView view) {

    /**
     * Whether the inventory lists a node as part of the current cluster ({@code PRESENT}) or as a new node that the
     * migration adds ({@code TO_COME}).
     */
    enum NodeRole {
        PRESENT,
        TO_COME
    }

    ObservedNode diagnoseNode(Node node, String datacenter, NodeRole role) {
        Optional<LiveBroker> liveBroker = node.address().flatMap(view::findBrokerAt);
        return liveBroker
                .map(broker -> diagnoseLiveBroker(node, datacenter, broker.id()))
                .orElseGet(() -> diagnoseAbsentBroker(node, datacenter, role));
    }

    static ObservedNode describeUnknown(Node node, String datacenter) {
        return toObservedNode(
                node,
                datacenter,
                new BrokerStatus(
                        NodeLifecycle.UNREACHABLE, Optional.empty(), "No broker of its cluster answers Convoy"));
    }

    private ObservedNode diagnoseLiveBroker(Node node, String datacenter, BrokerId id) {
        long adding = countPartitions(id, Replicas::adding);
        long removing = countPartitions(id, Replicas::removing);
        long lagging = view.partitions().stream()
                .map(PartitionState::replicas)
                .filter(replicas ->
                        replicas.existing().contains(id) && !replicas.inSync().contains(id))
                .count();
        NodeLifecycle lifecycle =
                adding > 0 ? NodeLifecycle.REBUILDING : removing > 0 ? NodeLifecycle.LEAVING : NodeLifecycle.RUNNING;
        Optional<Operation> operation = adding + removing == 0
                ? Optional.empty()
                : Optional.of(new Operation("reassignment", OptionalDouble.empty(), OptionalLong.empty()));
        String reason = adding + removing > 0
                ? "Copies " + adding + " and drops " + Plurals.format(removing, "replica")
                : lagging > 0 ? Plurals.format(lagging, "replica is", "replicas are") + " not in sync" : "";
        return toObservedNode(node, datacenter, new BrokerStatus(lifecycle, operation, reason));
    }

    private long countPartitions(BrokerId id, Function<Replicas, Set<BrokerId>> selectBrokers) {
        return view.partitions().stream()
                .filter(partition -> selectBrokers.apply(partition.replicas()).contains(id))
                .count();
    }

    private ObservedNode diagnoseAbsentBroker(Node node, String datacenter, NodeRole role) {
        if (role == NodeRole.TO_COME) {
            return toObservedNode(
                    node,
                    datacenter,
                    new BrokerStatus(NodeLifecycle.PLANNED, Optional.empty(), "It has not joined yet"));
        }
        Set<BrokerId> downBrokers = findDownReplicaHolders();
        return toObservedNode(
                node,
                datacenter,
                downBrokers.isEmpty()
                        ? new BrokerStatus(
                                NodeLifecycle.DELETED, Optional.empty(), "It is gone, and no replica is missing")
                        : new BrokerStatus(
                                NodeLifecycle.UNREACHABLE,
                                Optional.empty(),
                                "No broker is alive at its address; replicas of brokers " + downBrokers
                                        + " are missing"));
    }

    /**
     * Returns the ids of the brokers that have replicas but are not alive. Kafka reports no address for a broker that
     * is down, so these ids cannot be matched to inventory nodes.
     */
    private Set<BrokerId> findDownReplicaHolders() {
        Set<BrokerId> holders = view.partitions().stream()
                .flatMap(partition -> partition.replicas().assigned().stream())
                .collect(Collectors.toCollection(HashSet::new));
        view.brokers().forEach(broker -> holders.remove(broker.id()));
        return holders;
    }

    private record BrokerStatus(NodeLifecycle lifecycle, Optional<Operation> operation, String reason) {}

    private static ObservedNode toObservedNode(Node node, String datacenter, BrokerStatus status) {
        return new ObservedNode(
                node.name(),
                node.address().orElse(""),
                datacenter,
                node.rack(),
                status.lifecycle(),
                status.operation(),
                status.lifecycle() == NodeLifecycle.RUNNING && status.reason().isEmpty(),
                status.reason());
    }
}
