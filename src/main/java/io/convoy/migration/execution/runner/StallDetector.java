package io.convoy.migration.execution.runner;

import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.plan.model.PlannedStep;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Detects a step that has stalled, as opposed to one that progresses slowly.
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

    /** No step stands still for longer than this beyond what its plan has announced, before an operator is told. */
    private static final Duration MAX_THRESHOLD = Duration.ofMinutes(40);

    private StallDetector() {}

    /** Returns how long the attempt has made no progress, or empty if that is within the step's threshold. */
    static Optional<Duration> findStallDuration(PlannedStep plannedStep, Attempt attempt, Instant now) {

        Duration idleTime = Duration.between(attempt.movedAt(), now);
        return idleTime.compareTo(selectThreshold(plannedStep, attempt)) > 0 ? Optional.of(idleTime) : Optional.empty();
    }

    private static Duration selectThreshold(PlannedStep plannedStep, Attempt attempt) {
        // The plan's estimate is that of the step's own work, and not of a pass that runs before it.
        if (attempt.setbacks().suspended() || attempt.findGateClosure().isPresent()) {
            return MAX_THRESHOLD;
        }
        if (attempt.progress()
                .filter(progress -> progress.fraction().isPresent())
                .isEmpty()) {
            return MAX_THRESHOLD.plus(plannedStep.expected());
        }
        Duration threshold = Collections.min(
                        List.of(plannedStep.expected().dividedBy(EXPECTED_DURATION_DIVISOR), MAX_THRESHOLD))
                .plus(plannedStep.estimateTimeWithoutProgress());
        return threshold.compareTo(MIN_THRESHOLD) < 0 ? MIN_THRESHOLD : threshold;
    }
}
