package io.convoy.execution.engine;

import io.convoy.execution.run.Attempt;
import io.convoy.plan.model.PlannedStep;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Distinguishes a stalled step from a slow one. Only steps with measured progress can be detected as stalled. */
final class StallDetector {

    /**
     * The shortest time without progress that counts as a stall. Compactions, restarts and throttles often cause
     * shorter pauses.
     */
    private static final Duration MIN_THRESHOLD = Duration.ofMinutes(5);

    /** A step must show progress within its expected duration divided by this number. */
    private static final int EXPECTED_DURATION_DIVISOR = 10;

    private StallDetector() {}

    /** Returns how long the attempt has made no progress, or empty if that is within the step's threshold. */
    static Optional<Duration> findStallDuration(PlannedStep plannedStep, Attempt attempt, Instant now) {
        boolean isMeasured = attempt.progress()
                .filter(progress -> progress.fraction().isPresent())
                .isPresent();
        Duration idleTime = Duration.between(attempt.movedAt(), now);
        return isMeasured && idleTime.compareTo(stallThreshold(plannedStep)) > 0
                ? Optional.of(idleTime)
                : Optional.empty();
    }

    static Duration stallThreshold(PlannedStep plannedStep) {
        Duration threshold = plannedStep.expected().dividedBy(EXPECTED_DURATION_DIVISOR);
        return threshold.compareTo(MIN_THRESHOLD) < 0 ? MIN_THRESHOLD : threshold;
    }
}
