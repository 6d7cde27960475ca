package io.convoy.kafka.reassignment;

import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.model.Broker;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.placement.PartitionDemand;
import io.convoy.kafka.placement.SourceAndDestination;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Checks that the destination has enough brokers and racks for the partitions to be moved. */
record RackChecks(SourceAndDestination sides, Map<BrokerId, Broker> brokers) {

    RackChecks(SourceAndDestination sides) {
        this(sides, sides.all());
    }

    List<Objection> objections(List<PartitionDemand> partitions) {
        List<Objection> objections = new ArrayList<>(allOrNone());
        objections.addAll(tooFewBrokers(partitions));
        if (!sides.fewerReplicas()) {
            objections.addAll(tooFewRacks(partitions));
        }
        return objections;
    }

    private List<Objection> allOrNone() {
        List<BrokerId> without = brokers.values().stream()
                .filter(broker -> broker.rack().isEmpty())
                .map(Broker::id)
                .sorted()
                .toList();
        return without.isEmpty() || without.size() == brokers.size()
                ? List.of()
                : List.of(new Objection(
                        "Some brokers have a rack and others have none: " + Objection.names(without),
                        "Set broker.rack on all brokers or on none; a mixed cluster cannot create topics, and Convoy"
                                + " cannot place replicas safely in it"));
    }

    private List<Objection> tooFewBrokers(List<PartitionDemand> partitions) {
        int most = sides.destinations().size();
        return byTopic(partitions, PartitionDemand::replicationFactor, most)
                .map(topics -> new Objection(
                        "The destination has " + Plurals.format(most, "broker") + ", too few for the replication factor of "
                                + topics,
                        "Add brokers to the destination, or lower the replication factor before the move"))
                .stream()
                .toList();
    }

    private List<Objection> tooFewRacks(List<PartitionDemand> partitions) {
        int most = racks(sides.destinations().stream().map(Broker::id).toList());
        return byTopic(partitions, this::racksBefore, most)
                .map(topics -> new Objection(
                        "The destination has " + Plurals.format(most, "rack") + ", and the replicas of these are in more: "
                                + topics,
                        "Add brokers in further racks to the destination, or lower the replication factor before"))
                .stream()
                .toList();
    }

    /**
     * Describes the topics that have an undecided partition whose requirement exceeds what is available, each with that
     * requirement.
     */
    private static Optional<String> byTopic(
            List<PartitionDemand> partitions, ToIntFunction<PartitionDemand> need, int most) {
        Map<String, Integer> topics = new TreeMap<>();
        partitions.stream()
                .filter(wanted -> !wanted.settled() && need.applyAsInt(wanted) > most)
                .forEach(wanted -> topics.merge(wanted.state().id().topic(), need.applyAsInt(wanted), Math::max));
        List<String> named = topics.entrySet().stream()
                .map(topic -> topic.getKey() + " (" + topic.getValue() + ")")
                .toList();
        return named.isEmpty() ? Optional.empty() : Optional.of(Objection.names(named));
    }

    private int racksBefore(PartitionDemand wanted) {
        return Math.min(
                wanted.replicationFactor(), racks(wanted.state().replicas().present()));
    }

    private int racks(Collection<BrokerId> ids) {
        return ids.stream()
                .flatMap(id -> Optional.ofNullable(brokers.get(id)).flatMap(Broker::rack).stream())
                .collect(Collectors.toSet())
                .size();
    }
}
