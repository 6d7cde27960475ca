package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import java.util.Map;
import java.util.Set;

/**
 * Reads a partition to tell whether a range of offsets holds records for consumers, or only transaction markers and
 * aborted records.
 */
public interface LogReader {

    /** Selects the partitions in whose range a consumer would receive no record. One that cannot be read to the range's end is left out. */
    Set<PartitionId> selectWithoutRecords(Map<PartitionId, LogSpan> ranges);

    /** Probes one partition. Each call takes a round trip. */
    default boolean hasNoRecordsBetween(PartitionId partition, long fromOffset, long endOffset) {
        return !selectWithoutRecords(Map.of(partition, new LogSpan(fromOffset, endOffset)))
                .isEmpty();
    }
}
