package io.convoy.engine.kafka.model;

import io.convoy.common.base.ByteSize;
import java.util.List;
import java.util.Map;

/**
 * The client traffic of each partition.
 *
 * @param writeRates the recent average of bytes written per second; partitions without a measurement are omitted
 * @param groupCounts the number of consumer groups that currently read each partition
 */
public record Traffic(Map<PartitionId, Long> writeRates, Map<PartitionId, Integer> groupCounts) {

    public static final Traffic UNKNOWN = new Traffic(Map.of());

    public Traffic {
        writeRates = Map.copyOf(writeRates);
        groupCounts = Map.copyOf(groupCounts);
    }

    /** Creates traffic figures without any known consumer groups. */
    public Traffic(Map<PartitionId, Long> writeRates) {
        this(writeRates, Map.of());
    }

    /** Returns the bytes per second that are written to all topics except the internal ones. */
    public ByteSize sumUserWriteRates() {
        return new ByteSize(writeRates.entrySet().stream()
                .filter(rate -> InternalTopics.isUserTopic(rate.getKey().topic()))
                .mapToLong(rate -> Math.max(0, rate.getValue()))
                .sum());
    }

    /** Returns the bytes per second that each replica of the partition receives. */
    public long bytesIn(PartitionId partition) {
        return writeRates.getOrDefault(partition, 0L);
    }

    /** Returns the bytes per second that the partition's leader sends to its followers and consumer groups. */
    public long bytesOut(PartitionId partition, int replicationFactor) {
        return bytesIn(partition) * (replicationFactor - 1 + groupCounts.getOrDefault(partition, 0));
    }

    /**
     * Returns the partitions whose write rate is at least the given copy rate. A copy of such a partition would never
     * catch up.
     */
    public List<PartitionId> findPartitionsFasterThan(long bytesPerSecond) {
        return writeRates.entrySet().stream()
                .filter(entry -> entry.getValue() >= bytesPerSecond)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
