package io.convoy.execution.run;

import io.convoy.plan.model.GeneralStep;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import java.time.Duration;

/**
 * The step that a run is about to take, or to go on with.
 *
 * @param begun whether it has been begun in this direction
 * @param longest what it takes on the way forward, nine times out of ten: what permission is asked for, and the audit holds
 */
public record UpcomingStep(PlannedStep planned, RunState.Direction direction, boolean begun, Duration longest) {

    public boolean isWayBack() {
        return direction == RunState.Direction.BACK;
    }

    /** Whether it has been begun and cannot be left before it ends. */
    public boolean isInItsMidst() {
        return begun && !direction.selectStep(planned).map(Step::interruptible).orElse(true);
    }

    public boolean passesReturn() {
        return !isWayBack() && planned.apply() instanceof GeneralStep.PointOfNoReturn;
    }
}
