package io.convoy.kafka.model;

import java.util.List;
import java.util.Map;

/**
 * What clients write to partitions, and read of them.
 *
 * @param written bytes a second, on average lately; partitions of which nothing is known are missing
 * @param readers how many consumer groups read each at the moment
 */
public record Traffic(Map<PartitionId, Long> written, Map<PartitionId, Integer> readers) {

    public static final Traffic UNKNOWN = new Traffic(Map.of());

    public Traffic {
        written = Map.copyOf(written);
        readers = Map.copyOf(readers);
    }

    /** Where no readers are known. */
    public Traffic(Map<PartitionId, Long> written) {
        this(written, Map.of());
    }

    /** Bytes a second that each replica of a partition gets. */
    public long bytesIn(PartitionId partition) {
        return written.getOrDefault(partition, 0L);
    }

    /** Bytes a second that its leader sends: every record to each follower and each group. */
    public long bytesOut(PartitionId partition, int replicationFactor) {
        return bytesIn(partition) * (replicationFactor - 1 + readers.getOrDefault(partition, 0));
    }

    /** Partitions that would never be copied at this rate, because clients write as fast. */
    public List<PartitionId> outrunning(long rate) {
        return written.entrySet().stream()
                .filter(entry -> entry.getValue() >= rate)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
