package io.convoy.engine.kafka.leaders;

import java.time.Duration;
import java.time.Instant;

/**
 * The recent writes of one producer, or of all producers of a partition. Older samples fade out.
 *
 * @param writes the number of writes within {@code seconds}
 */
record WriteRate(double writes, double seconds, Instant sampledAt) {

    private static final double WINDOW_SECONDS = 14;

    /** The records of one burst are not independent, so a sample counts with at most this rate. */
    private static final double MAX_WRITES_PER_SECOND = 1.5;

    /** A move judges thousands of partitions, and should hardly ever stop by chance. */
    private static final double SIGNIFICANCE = 6e-6;

    static WriteRate begin(Instant now) {
        return new WriteRate(0, 0, now);
    }

    WriteRate add(long records, Instant now) {
        double elapsed = Duration.between(sampledAt, now).toMillis() / 1e3;
        double weight = WINDOW_SECONDS / Math.max(WINDOW_SECONDS, seconds + elapsed);
        return new WriteRate(
                weight * (writes + Math.min((double) records, MAX_WRITES_PER_SECOND * elapsed)),
                weight * (seconds + elapsed),
                now);
    }

    /** If writes come at random times, each falls before the silence with the measured time's share of the whole, whatever the rate. */
    boolean isImprobable(Duration silence) {
        return StrictMath.pow(seconds / (seconds + (double) silence.toSeconds()), writes) < SIGNIFICANCE;
    }
}
