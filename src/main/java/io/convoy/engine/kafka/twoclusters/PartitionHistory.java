package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.model.LogSpan;
import java.time.Instant;
import java.util.Optional;

/**
 * What Convoy has established about the copy of one source partition. Two readings reveal a <em>gap</em>: records that
 * retention or {@code DeleteRecords} removed before MirrorMaker copied them. MirrorMaker skips a gap without an error.
 *
 * @param accounted the offset below which every record has been copied, or was gone before mirroring began
 * @param stable the last stable offset of the copy when {@code accounted} was established
 * @param end the source's end offset at the latest reading
 * @param firstEnd the source's end offset when mirroring began
 * @param gapSince when the source was first seen to start above MirrorMaker's offset, if it still does
 * @param gapEnd the offset after the last gap of the initial copy, until all groups have passed it
 */
record PartitionHistory(
        long accounted, long stable, long end, long firstEnd, Optional<Instant> gapSince, Optional<Long> gapEnd) {

    /** The history of a partition that was created after mirroring began. */
    static final PartitionHistory NEW = new PartitionHistory(0, 0, 0, 0, Optional.empty(), Optional.empty());

    /**
     * The offsets of a partition and of its copy. They are read in the order of the components, so that {@code
     * copyEnd} minus an earlier {@code stable} is never less than the number of records copied in between.
     *
     * @param copied the source offset up to which MirrorMaker has recorded its copy; 0 if it has recorded none
     */
    record Reading(long stable, long copied, LogSpan log, long copyEnd) {}

    /** Begins a history. Convoy cannot tell whether records that are gone by now were ever to be copied. */
    static PartitionHistory begin(Reading reading) {
        long start = reading.log().start();
        // One offset between MirrorMaker's offset and the start is usually the marker of an expired transaction.
        boolean hasGap = reading.copied() > 0 && start - reading.copied() > 1;
        return new PartitionHistory(
                hasGap ? reading.copied() : Math.max(start, reading.copied()),
                reading.stable(),
                reading.log().end(),
                reading.log().end(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the history after a reading that has shown no gap. */
    PartitionHistory advance(Reading reading) {
        long offset =
                Math.max(accounted, Math.max(reading.copied(), reading.log().start()));
        return new PartitionHistory(offset, reading.stable(), reading.log().end(), firstEnd, Optional.empty(), gapEnd);
    }

    /** Returns the history once the offsets up to the end are known to hold no record. */
    PartitionHistory advanceToEnd() {
        return new PartitionHistory(end, stable, end, firstEnd, gapSince, gapEnd);
    }

    PartitionHistory withGapEnd(Optional<Long> offset) {
        return new PartitionHistory(accounted, stable, end, firstEnd, gapSince, offset);
    }

    PartitionHistory suspectGap(Reading reading, Instant now) {
        return new PartitionHistory(
                accounted, stable, reading.log().end(), firstEnd, gapSince.or(() -> Optional.of(now)), gapEnd);
    }
}
