package io.convoy.engine.kafka.twoclusters;

import java.time.Instant;
import java.util.Optional;

/**
 * The time up to which the tombstones of a compacted partition are known to be copied.
 *
 * @param markedAt a later reading, to which {@code copiedUntil} advances once {@code markedEnd} is copied
 * @param markedEnd the source's end offset at that reading
 * @param suspectSince since when the partition has waited for a comparison of its keys
 * @param mirroredEnd the copy's end at the last reading before its writers' release. Later keys may be their own.
 */
record CopyWatermark(
        Instant copiedUntil,
        Instant markedAt,
        long markedEnd,
        Optional<Mismatch> mismatch,
        Optional<Instant> suspectSince,
        Optional<Long> mirroredEnd) {

    /** The result of a comparison of keys that did not pass. */
    record Mismatch(String detail, Instant recheckAt) {}

    static CopyWatermark ofEmptyCopy(Instant at) {
        return new CopyWatermark(at, at, 0, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns whether everything was copied, and nothing has been written since. */
    boolean isIdleAt(long end) {
        return copiedUntil.equals(markedAt) && end == markedEnd;
    }

    CopyWatermark advance(PartitionHistory history, Instant now) {
        if (history.accounted() >= history.end()) {
            return new CopyWatermark(now, now, history.end(), mismatch, suspectSince, mirroredEnd);
        }
        // A second mark at the same instant would make a backlog look idle.
        return history.accounted() >= markedEnd && now.isAfter(markedAt)
                ? new CopyWatermark(markedAt, now, history.end(), mismatch, suspectSince, mirroredEnd)
                : this;
    }

    /** Returns when the keys are due to be compared; empty if they need no comparison. */
    Optional<Instant> compareAt() {
        return mismatch.map(Mismatch::recheckAt).or(() -> suspectSince);
    }

    CopyWatermark withMirroredEnd(long end) {
        return new CopyWatermark(copiedUntil, markedAt, markedEnd, mismatch, suspectSince, Optional.of(end));
    }

    CopyWatermark suspect(Instant now) {
        return new CopyWatermark(
                copiedUntil, markedAt, markedEnd, mismatch, Optional.of(suspectSince.orElse(now)), mirroredEnd);
    }

    CopyWatermark afterComparison(Optional<Mismatch> result) {
        return new CopyWatermark(copiedUntil, markedAt, markedEnd, result, Optional.empty(), mirroredEnd);
    }
}
