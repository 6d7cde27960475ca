package io.convoy.engine.kafka.twoclusters;

import java.time.Instant;
import java.util.Optional;

/**
 * The time up to which the tombstones of a compacted partition are known to be copied.
 *
 * @param markedAt a later reading, to which {@code copiedUntil} advances once {@code markedEnd} is copied
 * @param markedEnd the source's end offset at that reading
 */
record CopyWatermark(Instant copiedUntil, Instant markedAt, long markedEnd, Optional<Mismatch> mismatch) {

    /** The result of a comparison of keys that did not pass. */
    record Mismatch(String detail, Instant recheckAt) {}

    static CopyWatermark caughtUp(Instant at, long end) {
        return new CopyWatermark(at, at, end, Optional.empty());
    }

    /** Returns whether everything was copied, and nothing has been written since. */
    boolean isIdleAt(long end) {
        return copiedUntil.equals(markedAt) && end == markedEnd;
    }

    CopyWatermark advance(PartitionHistory history, Instant now) {
        if (history.accounted() >= history.end()) {
            return caughtUp(now, history.end());
        }
        // A second mark at the same instant would make a backlog look idle.
        return history.accounted() >= markedEnd && now.isAfter(markedAt)
                ? new CopyWatermark(markedAt, now, history.end(), Optional.empty())
                : new CopyWatermark(copiedUntil, markedAt, markedEnd, Optional.empty());
    }

    CopyWatermark withMismatch(String detail, Instant recheckAt) {
        return new CopyWatermark(copiedUntil, markedAt, markedEnd, Optional.of(new Mismatch(detail, recheckAt)));
    }
}
