package io.convoy.migration.execution.runner;

import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.plan.model.PlannedStep;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Detects a step that has stalled, as opposed to one that progresses slowly. This works only for steps that measure
 * their progress.
 */
final class StallDetector {

    /**
     * The shortest time without progress that counts as a stall. Compactions, restarts and throttles often cause
     * shorter pauses.
     */
    private static final Duration MIN_THRESHOLD = Duration.ofMinutes(5);

    /**
     * A step counts as stalled after making no progress for its expected duration divided by this number, or for {@code
     * MIN_THRESHOLD} if that is longer.
     */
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
        Duration threshold = plannedStep
                .expected()
                .dividedBy(EXPECTED_DURATION_DIVISOR)
                .plus(plannedStep.estimateTimeWithoutProgress());
        return threshold.compareTo(MIN_THRESHOLD) < 0 ? MIN_THRESHOLD : threshold;
    }
}
