package io.convoy.engine.cassandra.rebuild;

import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.engine.cassandra.streams.RebuildCall;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sizes each new node's rebuild calls so that they end within a given time, from the rate of its previous call. After a
 * restart of Convoy, the rates are measured again.
 */
final class CallSizer {

    /** Until a node's rate is known, it is taken to be a quarter of what one source sends. */
    private static final int INITIAL_RATE_DIVISOR = 4;

    /** A shorter call consists mostly of overhead, so it can only show that the rate is higher than assumed. */
    private static final Duration SHORTEST_MEASUREMENT = Duration.ofSeconds(5);

    /** No call is sized below what streams in the shortest measurement at the initial rate, or below this if that is less. */
    private static final long MIN_CALL_BYTES = 64L << 20;

    private static final long DEFAULT_SOURCE_RATE =
            WorkRates.DEFAULT.streamingRate().bytes();

    private record StartedCall(RebuildCall call, double bytes, Instant startedAt) {}

    private final Map<String, StartedCall> startedByNode = new HashMap<>();
    private final Map<String, Double> ratesByNode = new HashMap<>();

    /**
     * Returns the bytes for the node's next call. Its previous call, if any, must have ended.
     *
     * @param sourceRate the bytes per second that the plan allows each source
     */
    synchronized long sizeNextCall(String target, Duration callTime, Optional<Long> sourceRate, Instant now) {
        double initialRate = (double) sourceRate.orElse(DEFAULT_SOURCE_RATE) / INITIAL_RATE_DIVISOR;
        double minBytes = Math.min(MIN_CALL_BYTES, initialRate * SHORTEST_MEASUREMENT.toSeconds());
        double rate = ratesByNode.getOrDefault(target, initialRate);
        StartedCall previous = startedByNode.remove(target);
        if (previous != null && previous.bytes() > 0) {
            Duration elapsed = Duration.between(previous.startedAt(), now);
            double measuredRate =
                    previous.bytes() * 1000 / Math.max(elapsed.toMillis(), SHORTEST_MEASUREMENT.toMillis());
            boolean isMostlyOverhead = elapsed.compareTo(SHORTEST_MEASUREMENT) < 0 || previous.bytes() < minBytes;
            rate = isMostlyOverhead ? Math.max(rate, measuredRate) : measuredRate;
            ratesByNode.put(target, rate);
        }
        return Math.max(1, (long) Math.max(minBytes, rate * callTime.toMillis() / 1000));
    }

    synchronized void recordStart(RebuildCall call, double bytes, Instant now) {
        startedByNode.put(call.target(), new StartedCall(call, bytes, now));
    }

    /** Keeps the measurements of the calls that run or have succeeded. One that failed, or never began, would seem very fast. */
    synchronized void retainCalls(Set<RebuildCall> calls) {
        startedByNode.values().removeIf(started -> !calls.contains(started.call()));
    }

    /** Discards the measurement of a call after which the node was idle. */
    synchronized void discardCall(String target) {
        startedByNode.remove(target);
    }
}
