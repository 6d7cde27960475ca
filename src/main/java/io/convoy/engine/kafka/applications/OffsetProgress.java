package io.convoy.engine.kafka.applications;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The progress of one group's commits, or of one topic's end, in the destination.
 *
 * @param position the sum of the offsets at the latest progress, or when the observation began
 * @param silence for how long progress has been due; empty while none is
 * @param outdated true if progress has been due ever since a gap in the readings
 */
record OffsetProgress(
        Optional<Pace.Expectation> expectation,
        long position,
        boolean hasAdvanced,
        Optional<Duration> silence,
        Optional<Boolean> outdated) {

    /** A timeout takes several readings, because the cluster may have been down between two of them. */
    private static final int MIN_READINGS = 4;

    /** Slow polls must not count as gaps, or progress would never be fresh. */
    private static final Duration MIN_GAP = Duration.ofMinutes(5);

    /** What the progress says about an application, from the best to the worst. */
    enum Trend {
        ADVANCING,
        UNOBSERVED,
        AWAITED,
        STALLED
    }

    static OffsetProgress begin(Optional<Pace.Expectation> expectation, long position) {
        return new OffsetProgress(expectation, position, false, Optional.empty(), Optional.empty());
    }

    OffsetProgress advanceTo(long current) {
        return new OffsetProgress(expectation, current, true, Optional.empty(), Optional.empty());
    }

    /** Adds a reading without progress. The position falls when offsets expire or are reset. */
    OffsetProgress stayAt(long current, boolean isDue, Duration elapsed) {
        return new OffsetProgress(
                expectation,
                Math.min(position, current),
                hasAdvanced,
                expectation.filter(expected -> isDue).map(expected -> silence.map(Collections.min(
                                List.of(elapsed, expected.timeout().dividedBy(MIN_READINGS)))::plus)
                        .orElse(Duration.ZERO)),
                outdated.filter(flag -> isDue));
    }

    /** Returns whether a client that is worth waiting for may have stalled unseen in this time between two readings. */
    boolean isGap(Duration elapsed) {
        return elapsed.compareTo(MIN_GAP) > 0
                && expectation
                        .filter(expected -> expected.isFrequent() && elapsed.compareTo(expected.timeout()) > 0)
                        .isPresent();
    }

    /** Adds a reading after a gap, at which progress is due. An advance within the gap may have been the client's last. */
    OffsetProgress resumeAt(long current, boolean isAdvance, Duration elapsed) {
        OffsetProgress due = (isAdvance ? advanceTo(current) : this).stayAt(current, true, elapsed);
        return new OffsetProgress(expectation, due.position, due.hasAdvanced, due.silence, Optional.of(true));
    }

    boolean isOutdated() {
        return outdated.orElse(false);
    }

    Trend judge() {
        Optional<Pace.Expectation> due = expectation.filter(expected -> silence.isPresent());
        if (due.isPresent() && silence.orElseThrow().compareTo(due.get().timeout()) >= 0) {
            return Trend.STALLED;
        }
        if (hasAdvanced) {
            return Trend.ADVANCING;
        }
        return due.filter(Pace.Expectation::isFrequent).isPresent() ? Trend.AWAITED : Trend.UNOBSERVED;
    }
}
