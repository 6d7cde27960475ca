package io.convoy.engine.kafka.simulation;

import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive records of a partition, and with its predecessors a whole log. A record's id is its batch's identity and its offset,
 * so a record that reuses the offset of a truncated one is a different record.
 */
final class RecordBatch {

    static final RecordBatch EMPTY_LOG = new RecordBatch(null, 0, 0);

    final long endOffset;
    final long millis;

    private final @Nullable RecordBatch previous;

    private RecordBatch(@Nullable RecordBatch previous, long endOffset, long millis) {
        this.previous = previous;
        this.endOffset = endOffset;
        this.millis = millis;
    }

    RecordBatch append(long records, long writtenMillis) {
        return new RecordBatch(this, endOffset + records, writtenMillis);
    }

    /** Returns whether this log has all records of the other one, at the same offsets. */
    boolean contains(RecordBatch other) {
        return truncateWhile(batch -> batch.endOffset > other.endOffset).equals(other);
    }

    /** Returns the log without what was written after this time. */
    RecordBatch truncateAfter(long lastMillis) {
        return truncateWhile(batch -> batch.millis > lastMillis);
    }

    RecordBatch findCommonPrefix(RecordBatch other) {
        RecordBatch mine = this;
        RecordBatch theirs = other;
        while (!mine.equals(theirs)) {
            if (mine.endOffset >= theirs.endOffset) {
                mine = Objects.requireNonNull(mine.previous);
            } else {
                theirs = Objects.requireNonNull(theirs.previous);
            }
        }
        return mine;
    }

    private RecordBatch truncateWhile(Predicate<RecordBatch> isDropped) {
        RecordBatch batch = this;
        while (batch.previous != null && isDropped.test(batch)) {
            batch = batch.previous;
        }
        return batch;
    }
}
