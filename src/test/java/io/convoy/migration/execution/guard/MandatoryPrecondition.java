package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.StepOverride;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Blocks one particular step for good, and says whether it has been called after an override. */
@Singleton
public class MandatoryPrecondition implements StepPrecondition {

    public static final GeneralStep STEP = new GeneralStep.Gate("Is this the right cluster?");

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {

        boolean isOverridden = StepOverride.find(
                        context.notes(), context.step(), context.direction().name())
                .isPresent();
        return Optional.of(new Outcome.Blocked(
                RunCode.PREFLIGHT_BLOCKED,
                isOverridden ? "blocked despite the override" : "blocked",
                Duration.ofSeconds(1)));
    }
}
