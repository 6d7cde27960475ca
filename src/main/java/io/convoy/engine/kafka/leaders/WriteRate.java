package io.convoy.engine.kafka.leaders;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The recent writes to one partition, by one producer or by all. Older samples fade out.
 *
 * @param writes the number of writes within {@code seconds}
 */
record WriteRate(double writes, double seconds, Instant sampledAt, Optional<Bursts> bursts) {

    /** The records of one burst are not independent, so a sample counts with at most this rate. */
    static final double MAX_WRITES_PER_SECOND = 1.5;

    private static final int WINDOW_SECONDS = 60;

    /**
     * How the writes were spread over time.
     *
     * @param deferred the rest of a burst, which counts only if the next sample has writes too
     * @param activity a bit for each second that belongs to a sample with writes; the lowest is the latest
     */
    record Bursts(double deferred, long activity) {}

    static WriteRate begin(Instant now) {
        return new WriteRate(0, 0, now, Optional.empty());
    }

    WriteRate add(long records, Instant now) {
        double elapsed = Duration.between(sampledAt, now).toMillis() / 1e3;
        double weight = WINDOW_SECONDS / Math.max(WINDOW_SECONDS, seconds + elapsed);
        double capped = Math.min((double) records, MAX_WRITES_PER_SECOND * elapsed);
        boolean continues = records > 0 && (activity() & 1) == 1;
        double counted = continues ? capped + bursts.orElseThrow().deferred() : Math.min(1, capped);
        long shift = Math.min(WINDOW_SECONDS, now.getEpochSecond() - sampledAt.getEpochSecond());
        return new WriteRate(
                weight * (writes + counted),
                weight * (seconds + elapsed),
                now,
                Optional.of(new Bursts(
                        continues ? 0 : capped - counted,
                        (activity() << shift) | (records > 0 ? (1L << shift) - 1 : 0))));
    }

    /** Returns whether the writes are recent and frequent enough to wait for the next. */
    boolean isActive() {
        long baseline = PartitionTrial.BASELINE.toSeconds();
        return writes >= Math.max(2, seconds / (double) baseline) && Long.numberOfTrailingZeros(activity()) < baseline;
    }

    /** Returns the activity such that a second has the same bit in all rates. */
    long alignActivity() {
        return Long.rotateRight(activity(), (int) (sampledAt.getEpochSecond() % Long.SIZE));
    }

    private long activity() {
        return bursts.map(Bursts::activity).orElse(0L);
    }
}
