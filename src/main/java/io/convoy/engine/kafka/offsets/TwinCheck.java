package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.RecordDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Checks that a {@link TimestampSearch} has not found the twin of a batch. A producer without idempotence that retries writes
 * the same records and timestamps twice, and only what follows tells the two apart. A position without lag needs no read.
 */
final class TwinCheck implements LogComparison {

    /** This exceeds the Java producer's default batch of 16 KiB, unless its records are tiny or compress very well. */
    private static final int RECORDS = 1_000;

    private final LogPosition position;
    private final MirroredPartition partition;
    private final TranslatedOffset candidate;
    private boolean isCompared;
    private boolean isRefuted;

    TwinCheck(LogPosition position, TranslatedOffset candidate) {
        this.position = position;
        this.partition = position.partition();
        this.candidate = candidate;
    }

    LogPosition position() {
        return position;
    }

    /** Returns the candidate, unless it may belong to a twin. */
    Optional<TranslatedOffset> result() {
        return isRefuted ? Optional.empty() : Optional.of(candidate);
    }

    @Override
    public boolean isFinished() {
        return isCompared || position.offset() >= partition.ends().from();
    }

    @Override
    public LogRange fromRange() {
        LogRange unread =
                partition.from().range(position.offset(), partition.ends().from());
        return new LogRange(unread.partition(), unread.from(), unread.to(), RECORDS);
    }

    @Override
    public LogRange toRange() {
        return partition.isCompacted()
                ? partition.to().range(candidate.offset() - 1, candidate.offset())
                : partition.to().firstRecords(candidate.offset(), RECORDS);
    }

    @Override
    public void compare(List<RecordDigest> from, List<RecordDigest> to) {
        isCompared = true;
        isRefuted = partition.isCompacted() ? isRepeatedIn(to, from) : !haveSameStart(from, to);
    }

    /** Compacted logs may continue differently, so the twin of the last record that was read is looked for instead. */
    private static boolean isRepeatedIn(List<RecordDigest> lastRead, List<RecordDigest> unread) {
        return lastRead.stream()
                .anyMatch(read -> unread.stream().anyMatch(record -> record.timedContent() == read.timedContent()));
    }

    private boolean haveSameStart(List<RecordDigest> from, List<RecordDigest> to) {
        ToLongFunction<RecordDigest> identity = partition.chooseIdentity(from, to);
        return (to.size() >= from.size() || partition.to().bounds().hasOpenTransaction())
                && IntStream.range(0, Math.min(from.size(), to.size()))
                        .allMatch(
                                index -> identity.applyAsLong(from.get(index)) == identity.applyAsLong(to.get(index)));
    }
}
