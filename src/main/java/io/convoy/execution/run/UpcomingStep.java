package io.convoy.execution.run;

import io.convoy.plan.model.GeneralStep;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import java.time.Duration;

/**
 * The step that a run is about to start or continue.
 *
 * @param begun whether an attempt in this direction (forward or rollback) is in progress
 * @param longest the 90th percentile of the step's forward duration, which is checked against maintenance windows and
 *     written to the audit log
 */
public record UpcomingStep(PlannedStep planned, RunState.Direction direction, boolean begun, Duration longest) {

    /** Returns whether the run is rolling back, so that the step is being undone. */
    public boolean isWayBack() {
        return direction == RunState.Direction.BACK;
    }

    /** Returns whether the step is in progress and must not be interrupted. */
    public boolean isInItsMidst() {
        return begun
                && !direction.selectStep(planned).map(Step::canBeInterrupted).orElse(true);
    }

    /** Returns whether completing this step makes a rollback impossible. */
    public boolean passesPointOfNoReturn() {
        return !isWayBack() && planned.apply() instanceof GeneralStep.PointOfNoReturn;
    }
}
