package io.convoy.execution.engine;

import io.convoy.execution.run.Attempt;
import io.convoy.plan.model.PlannedStep;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Distinguishes a stalled step from a slow one. Only steps with measured progress can be detected as stalled. */
final class Stall {

    /**
     * The shortest time without progress that counts as a stall. Compactions, restarts and throttles often cause
     * shorter pauses.
     */
    private static final Duration SHORTEST = Duration.ofMinutes(5);

    /** A step must show progress within its expected duration divided by this number. */
    private static final int PARTS = 10;

    private Stall() {}

    /** Returns how long the attempt has made no progress, or empty if that is within the step's threshold. */
    static Optional<Duration> of(PlannedStep planned, Attempt attempt, Instant now) {
        boolean measured = attempt.progress()
                .filter(progress -> progress.fraction().isPresent())
                .isPresent();
        Duration still = Duration.between(attempt.movedAt(), now);
        return measured && still.compareTo(patience(planned)) > 0 ? Optional.of(still) : Optional.empty();
    }

    static Duration patience(PlannedStep planned) {
        Duration part = planned.expected().dividedBy(PARTS);
        return part.compareTo(SHORTEST) < 0 ? SHORTEST : part;
    }
}
