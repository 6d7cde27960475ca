package io.convoy.engine.cassandra.probe;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * Derives failure rates from two readings of a counter. Cassandra's own moving average starts at the rate of a node's first seconds, and
 * reports a short burst for minutes afterwards.
 */
final class FailureRates {

    /** Several instances of Convoy take turns at sampling, and each knows only its own readings. */
    private static final Duration MAX_AGE = Duration.ofMinutes(10);

    private record Reading(long count, Instant at) {}

    private final Map<String, Reading> readings = new HashMap<>();

    /** Returns the failures per second since the previous reading; empty if there have been failures at an unknown time. */
    synchronized OptionalDouble update(String counter, long count, Instant now) {
        readings.values().removeIf(reading -> reading.at().plus(MAX_AGE).isBefore(now));
        Reading previous = readings.put(counter, new Reading(count, now));
        if (previous == null || count < previous.count()) {
            return count == 0 ? OptionalDouble.of(0) : OptionalDouble.empty();
        }
        return OptionalDouble.of((count - previous.count())
                * 1000.0
                / Math.max(1, Duration.between(previous.at(), now).toMillis()));
    }
}
