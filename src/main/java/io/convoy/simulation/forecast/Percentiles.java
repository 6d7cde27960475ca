package io.convoy.simulation.forecast;

import java.time.Instant;
import java.util.Arrays;

/**
 * The times by which an event will have happened with a probability of 50, 80 and 90 %. {@link Instant#MAX} means that
 * it may never happen.
 */
public record Percentiles(Instant p50, Instant p80, Instant p90) {

    /** Computes the percentiles of simulated times. {@link Long#MAX_VALUE} represents an event that never happened. */
    static Percentiles of(long[] seconds) {
        long[] sorted = seconds.clone();
        Arrays.sort(sorted);
        return new Percentiles(at(sorted, 50), at(sorted, 80), at(sorted, 90));
    }

    private static Instant at(long[] sorted, int percent) {
        long second = sorted[Math.max(0, (sorted.length * percent + 99) / 100 - 1)];
        return second == Long.MAX_VALUE ? Instant.MAX : Instant.ofEpochSecond(second);
    }
}
