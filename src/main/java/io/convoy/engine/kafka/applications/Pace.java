package io.convoy.engine.kafka.applications;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * How regularly a topic has grown, or a group has committed, in the source. It counts the readings that showed a change
 * instead of records, so that one large batch does not look like a busy client.
 *
 * @param position the sum of the end offsets, or of the committed offsets
 * @param span the time from the first reading to the latest change
 * @param silence the time since the latest change
 * @param longestSilence the longest silence that a change has ended
 */
record Pace(long position, int changes, Duration span, Duration silence, Duration longestSilence) {

    /** Covers a restart with its rebalance. */
    static final Duration MIN_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration MEMBER_TIMEOUT = Duration.ofMinutes(30);
    private static final Duration MAX_AWAITED_GAP = Duration.ofMinutes(30);
    private static final double FALSE_ALARM_PROBABILITY = 1e-6;
    private static final int MIN_CHANGES = 5;
    private static final int SILENCE_FACTOR = 3;

    /**
     * What a client's pace promises for the destination.
     *
     * @param timeout the silence after which it counts as broken
     * @param isFrequent whether its next progress comes soon enough to wait for it
     */
    record Expectation(Duration timeout, boolean isFrequent) {}

    static Pace begin(long position) {
        return new Pace(position, 0, Duration.ZERO, Duration.ZERO, Duration.ZERO);
    }

    Pace observe(long current, Duration elapsed) {
        return current > position
                ? new Pace(
                        current,
                        changes + 1,
                        span.plus(silence).plus(elapsed),
                        Duration.ZERO,
                        Collections.max(List.of(silence, longestSilence)))
                : new Pace(current, changes, span, silence.plus(elapsed), longestSilence);
    }

    /**
     * Returns nothing for a client that was seen too seldom, or had fallen idle before its stop.
     *
     * @param hasMembers whether it is a running group, which is expected to read waiting records however seldom they come
     */
    Optional<Expectation> toExpectation(boolean hasMembers, Duration stoppedFor) {
        if (changes < (hasMembers ? 1 : MIN_CHANGES)) {
            return Optional.empty();
        }
        // After n random arrivals within a span, a silence of t has the probability (1 + t / span)^-n.
        Duration improbable =
                Duration.ofSeconds((long) (span.toSeconds() * (Math.pow(FALSE_ALARM_PROBABILITY, -1.0 / changes) - 1)));
        Duration timeout = Collections.max(List.of(
                MIN_TIMEOUT,
                longestSilence.multipliedBy(SILENCE_FACTOR),
                hasMembers ? Collections.min(List.of(improbable, MEMBER_TIMEOUT)) : improbable));
        Duration gap = Collections.max(List.of(longestSilence, span.dividedBy(changes)));
        return silence.minus(stoppedFor).compareTo(timeout) > 0
                ? Optional.empty()
                : Optional.of(new Expectation(timeout, gap.compareTo(MAX_AWAITED_GAP) <= 0));
    }
}
