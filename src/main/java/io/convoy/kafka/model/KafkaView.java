package io.convoy.kafka.model;

import io.convoy.base.ByteSize;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A running Kafka cluster as Convoy sees it at one moment.
 *
 * @param brokers those that are alive
 * @param partitions of every topic, internal ones too
 * @param disks the log directories of the brokers that are alive
 */
public record KafkaView(String clusterId, List<LiveBroker> brokers, List<PartitionState> partitions, List<Disk> disks) {

    /** One of whose disks nothing is known. */
    public KafkaView(String clusterId, List<LiveBroker> brokers, List<PartitionState> partitions) {
        this(clusterId, brokers, partitions, List.of());
    }

    public KafkaView {
        disks = List.copyOf(disks);
        brokers = brokers.stream().sorted(Comparator.comparing(LiveBroker::id)).toList();
        partitions = partitions.stream()
                .sorted(Comparator.comparing(PartitionState::id))
                .toList();
    }

    /** The same when some of its partitions, and its brokers, have been looked at again. */
    public KafkaView with(List<LiveBroker> alive, List<PartitionState> fresh) {
        Map<PartitionId, PartitionState> known =
                fresh.stream().collect(Collectors.toMap(PartitionState::id, partition -> partition));
        List<PartitionState> now = partitions.stream()
                .map(partition ->
                        Optional.ofNullable(known.remove(partition.id())).orElse(partition))
                .collect(Collectors.toCollection(ArrayList::new));
        now.addAll(known.values());
        return new KafkaView(clusterId, alive, now, disks);
    }

    /** Whether a partition that nobody is moving has a replica that lags, on a broker that is alive. */
    public boolean hasLaggingReplicas() {
        return anyLagging().isPresent();
    }

    /** One such partition. */
    public Optional<PartitionState> anyLagging() {
        Set<BrokerId> alive = brokers.stream().map(LiveBroker::id).collect(Collectors.toSet());
        return partitions.stream()
                .filter(partition -> lags(partition.replicas(), alive))
                .findFirst();
    }

    private static boolean lags(Replicas replicas, Set<BrokerId> alive) {
        return !replicas.isBeingReassigned()
                && replicas.inSync().size() < replicas.assigned().size()
                && replicas.assigned().stream()
                        .anyMatch(broker ->
                                alive.contains(broker) && !replicas.inSync().contains(broker));
    }

    /**
     * A broker that is alive.
     *
     * @param free disk space, where the broker tells it (3.3 and later) and somebody has asked
     */
    public record LiveBroker(BrokerId id, String host, int port, Optional<String> rack, Optional<ByteSize> free) {

        public LiveBroker(BrokerId id, String host, int port, Optional<String> rack) {
            this(id, host, port, rack, Optional.empty());
        }
    }

    public Optional<LiveBroker> broker(int id) {
        return brokers.stream().filter(broker -> broker.id().value() == id).findFirst();
    }

    public Optional<LiveBroker> brokerAt(String host) {
        return brokers.stream().filter(broker -> broker.host().equals(host)).findFirst();
    }

    /**
     * Bytes of replicas that a broker may hold at most; empty where Kafka does not tell. It gives each of its disks as many
     * partitions, whatever their sizes, so the smallest one decides.
     */
    Optional<ByteSize> capacityOf(BrokerId broker) {
        List<Optional<Long>> capacities = disks.stream()
                .filter(disk -> disk.broker().equals(broker) && disk.failure().isEmpty())
                .map(Disk::capacity)
                .toList();
        return capacities.isEmpty() || capacities.stream().anyMatch(Optional::isEmpty)
                ? Optional.empty()
                : capacities.stream()
                        .flatMap(Optional::stream)
                        .min(Comparator.naturalOrder())
                        .map(least -> new ByteSize(least * capacities.size()));
    }

    public boolean hasTopic(String name) {
        return partitions.stream().anyMatch(partition -> partition.id().topic().equals(name));
    }

    /** Partitions of which a broker has a replica, or is to get one. */
    public long replicasOn(BrokerId broker) {
        return partitions.stream()
                .filter(partition -> partition.replicas().assigned().contains(broker))
                .count();
    }

    /** One replica of every partition. */
    public ByteSize data() {
        return data(partition -> true);
    }

    /** The same of one topic. */
    public ByteSize dataOf(String topic) {
        return data(partition -> partition.id().topic().equals(topic));
    }

    /** All replicas of each topic. */
    public Map<String, ByteSize> dataByTopic() {
        return partitions.stream()
                .collect(Collectors.toMap(
                        partition -> partition.id().topic(),
                        partition -> new ByteSize(partition.size().bytes()
                                * partition.replicas().assigned().size()),
                        ByteSize::plus));
    }

    private ByteSize data(Predicate<PartitionState> which) {
        return new ByteSize(partitions.stream()
                .filter(which)
                .mapToLong(partition -> partition.size().bytes())
                .sum());
    }
}
