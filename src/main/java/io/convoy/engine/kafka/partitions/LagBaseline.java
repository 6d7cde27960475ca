package io.convoy.engine.kafka.partitions;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * How many partitions had a lagging replica before the move.
 *
 * @param counts the latest samples, the oldest first
 */
record LagBaseline(Instant sampledAt, List<Long> counts) {

    private static final NoteKey<LagBaseline> KEY = new NoteKey<>("kafka/lag-baseline", LagBaseline.class);
    private static final int MAX_SAMPLES = 60;

    static LagBaseline load(RunNotes notes) {
        return notes.find(KEY).orElseGet(() -> new LagBaseline(Instant.EPOCH, List.of()));
    }

    void saveTo(RunNotes notes) {
        notes.put(KEY, this);
    }

    LagBaseline addSample(long count, Instant now) {
        return new LagBaseline(
                now,
                Stream.concat(counts.stream(), Stream.of(count))
                        .skip(counts.size() < MAX_SAMPLES ? 0 : 1)
                        .toList());
    }

    /** Returns the 90th percentile, which includes replicas that flap, but not the restart of a broker. */
    long usualCount() {
        return counts.stream()
                .sorted()
                .skip(counts.size() * 9L / 10)
                .findFirst()
                .orElse(0L);
    }
}
