package io.convoy.lab.cassandraclients;

import io.convoy.base.ByteSize;

/** The progress of a {@link DataLoader}. The row counts cover all keyspaces, and {@code written} includes replicas. */
public record LoadProgress(String keyspace, long rows, long rowsInAll, ByteSize written) {

    public int percent() {
        return (int) (rows * 100 / rowsInAll);
    }
}
