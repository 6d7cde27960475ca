package io.convoy.execution.engine;

import io.convoy.base.DurationText;
import io.convoy.execution.run.Attempt;
import io.convoy.plan.model.PlannedStep;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Extrapolates the remaining time of an overdue step from its progress so far. */
final class OwnPace {

    private OwnPace() {}

    /** Returns the estimated remaining time, or empty if the step's progress is not measured or has stalled. */
    static Optional<Duration> left(PlannedStep planned, Attempt attempt, Instant now) {
        double done = attempt.progress().stream()
                .flatMapToDouble(progress -> progress.fraction().stream())
                .findFirst()
                .orElse(0);
        if (done <= 0 || Stall.of(planned, attempt, now).isPresent()) {
            return Optional.empty();
        }
        long taken = Duration.between(attempt.startedAt(), now).toSeconds();
        return Optional.of(Duration.ofSeconds(Math.round(taken * (1 - done) / done)));
    }

    static String words(Duration left) {
        return "it takes longer than planned, about " + DurationText.format(left) + " more at its own pace";
    }
}
