package io.convoy.migration.execution.steps;

import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import jakarta.inject.Singleton;

/**
 * Waits for an operator to confirm that the run may pass its point of no return, after which it cannot be rolled back.
 */
@Singleton
class PointOfNoReturnHandler implements StatelessHandler<GeneralStep.PointOfNoReturn> {

    @Override
    public Outcome advance(GeneralStep.PointOfNoReturn step, StepContext context) {
        return context.confirmation()
                .map(answer -> Outcome.done("Passed: " + answer))
                .orElseGet(() -> new Outcome.Blocked(
                        RunCode.POINT_OF_NO_RETURN,
                        "Waits to be confirmed as the point of no return: " + step.statement(),
                        GateHandler.POLL_INTERVAL));
    }
}
