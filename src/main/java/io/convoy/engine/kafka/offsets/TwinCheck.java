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
 *
 * <p>A candidate that skips records follows an unread record. It is therefore confirmed only if all unread records were seen.
 */
final class TwinCheck implements LogComparison {

    /** A position with this much lag is left to a {@link BackwardScan}, because a twin may have any length and distance. */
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
        return isCompared || position.offset() >= partition.from().bounds().stable();
    }

    @Override
    public LogRange fromRange() {
        // The copy may have records that MirrorMaker's recorded offset does not show yet.
        return partition.from().firstRecords(position.offset(), RECORDS);
    }

    @Override
    public LogRange toRange() {
        return partition.to().firstRecords(candidate.offset() - 1, partition.isCompacted() ? 1 : RECORDS);
    }

    @Override
    public void compare(List<RecordDigest> from, List<RecordDigest> to) {
        isCompared = true;
        // Compacted logs may continue differently.
        isRefuted = from.size() >= RECORDS
                || (!to.isEmpty() && hasUnreadTwin(to.get(0), from))
                || (!partition.isCompacted()
                        && !haveSameStart(
                                from.stream()
                                        .filter(record -> record.offset()
                                                < partition.ends().from())
                                        .toList(),
                                to.stream()
                                        .filter(record -> record.offset() >= candidate.offset())
                                        .toList()));
    }

    /** The neighbour is the record just before the candidate or, if there is none, the first unread one. */
    private boolean hasUnreadTwin(RecordDigest neighbour, List<RecordDigest> unread) {
        return unread.stream()
                .skip(neighbour.offset() < candidate.offset() ? 0 : 1)
                .anyMatch(record -> record.timedContent() == neighbour.timedContent());
    }

    private boolean haveSameStart(List<RecordDigest> from, List<RecordDigest> to) {
        ToLongFunction<RecordDigest> identity = partition.chooseIdentity(from, to);
        return (to.size() >= from.size() || partition.to().bounds().hasOpenTransaction())
                && IntStream.range(0, Math.min(from.size(), to.size()))
                        .allMatch(
                                index -> identity.applyAsLong(from.get(index)) == identity.applyAsLong(to.get(index)));
    }
}
