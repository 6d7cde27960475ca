package io.convoy.engine.cassandra.simulation;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;

/** One version of a row. The timestamp is in microseconds, and unique in the cluster. */
record Cell(long timestamp, Kind kind) {

    /** What a replica has of a row that it has never received. */
    static final Cell NONE = new Cell(0, Kind.ABSENT);

    enum Kind {
        VALUE,
        TOMBSTONE,
        /** No replica stores this: the row was never written, or its table was truncated. */
        ABSENT
    }

    boolean isValue() {
        return kind == Kind.VALUE;
    }

    boolean isNewerThan(Cell other) {
        return timestamp > other.timestamp;
    }

    boolean isOlderThan(Duration age) {
        return timestamp / 1_000 + age.toMillis() < VirtualTime.currentTimeMillis();
    }

    @Override
    public String toString() {
        return kind + " of " + Instant.ofEpochMilli(timestamp / 1_000);
    }
}
