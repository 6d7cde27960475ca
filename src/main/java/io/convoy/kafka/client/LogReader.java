package io.convoy.kafka.client;

import io.convoy.kafka.model.PartitionId;

/** Distinguishes offsets that hold records from those that hold only transaction markers and aborted records. */
public interface LogReader {

    /** Returns whether a consumer would receive no record between the two offsets. */
    boolean hasNoRecordsBetween(PartitionId partition, long fromOffset, long endOffset);
}
