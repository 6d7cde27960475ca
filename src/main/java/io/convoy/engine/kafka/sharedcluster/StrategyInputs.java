package io.convoy.engine.kafka.sharedcluster;

import io.convoy.engine.kafka.managed.ManagedService;
import io.convoy.inventory.model.MigrationTarget.ClientConstraints;
import java.util.List;
import java.util.Optional;

/**
 * The facts from which a Kafka cluster's migration strategy is chosen.
 *
 * @param clients the client constraints that the inventory declares
 * @param metadata where the cluster keeps its metadata
 * @param version the source's Kafka version
 * @param capacity the brokers and racks that the source needs and that the destination offers
 * @param statefulTopics the topics whose records are still needed after they have been read: compacted topics and those
 *     of Kafka Streams
 * @param service the managed service that runs the brokers and lets no other brokers join, if any
 */
public record StrategyInputs(
        ClientConstraints clients,
        MetadataMode metadata,
        KafkaVersion version,
        ReplicaCapacity capacity,
        List<String> statefulTopics,
        Optional<ManagedService> service) {

    public StrategyInputs {
        statefulTopics = List.copyOf(statefulTopics);
    }

    /**
     * The ways in which a cluster can keep its metadata: in a dynamic KRaft quorum, in a KRaft quorum whose voters are
     * fixed in the configuration, in a ZooKeeper ensemble of its own, or in one that others use too.
     */
    public enum MetadataMode {
        QUORUM,
        STATIC_QUORUM,
        ZOOKEEPER,
        SHARED_ZOOKEEPER
    }

    /**
     * The figures that determine whether the destination can hold the source's replicas.
     *
     * @param maxReplicationFactor the highest replication factor of any topic
     * @param sourceRacks the number of racks in the source; 0 if its brokers have none
     * @param hasMixedRacks whether some source brokers have a rack and others do not
     * @param newBrokers the number of brokers in the destination
     * @param newRacks the number of racks in the destination
     * @param listeners the names of the source's client and inter-broker listeners
     */
    public record ReplicaCapacity(
            int maxReplicationFactor,
            int sourceRacks,
            boolean hasMixedRacks,
            int newBrokers,
            int newRacks,
            List<String> listeners) {

        public ReplicaCapacity {
            listeners = List.copyOf(listeners);
        }

        /**
         * Returns the number of racks that the destination needs: the most that the replicas of one partition can span
         * in the source.
         */
        public int requiredRacks() {
            return Math.min(maxReplicationFactor, sourceRacks);
        }
    }

    /** The major and minor number of a Kafka version. */
    public record KafkaVersion(int major, int minor) implements Comparable<KafkaVersion> {

        public static KafkaVersion parse(String text) {
            String[] parts = text.split("[.+~-]", -1);
            return new KafkaVersion(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
        }

        @Override
        public int compareTo(KafkaVersion other) {
            return major == other.major ? Integer.compare(minor, other.minor) : Integer.compare(major, other.major);
        }

        public boolean isBefore(int otherMajor, int otherMinor) {
            return compareTo(new KafkaVersion(otherMajor, otherMinor)) < 0;
        }

        @Override
        public String toString() {
            return major + "." + minor;
        }
    }
}
