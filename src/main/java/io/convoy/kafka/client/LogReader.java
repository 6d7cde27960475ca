package io.convoy.kafka.client;

import io.convoy.kafka.model.PartitionId;

/** Tells offsets that hold records from those that hold only transaction markers and aborted records. */
public interface LogReader {

    /** Tells whether a consumer would get no record between an offset and the end. */
    boolean isReadTo(PartitionId partition, long from, long end);
}
