package io.convoy.execution.engine;

import io.convoy.execution.notes.StepOverride;
import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.store.JsonNotes;
import io.convoy.execution.store.JsonStepMemory;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import java.util.Optional;

/**
 * A handler call that a worker has claimed. The attempt is stored, but the handler has not been called yet.
 *
 * @param run the run as the claim stored it; its epoch permits exactly one write, which settles the call
 * @param memory the step memory, which the handler may change and which is stored afterwards
 */
public record ClaimedStep(
        Run run,
        ChangePlan plan,
        PlannedStep plannedStep,
        Direction direction,
        Attempt attempt,
        JsonStepMemory memory,
        JsonNotes notes,
        Optional<String> confirmation,
        Optional<StepOverride> override) {

    /** Returns the step to execute: the planned step, or its undo step during a rollback. */
    Step step() {
        return direction.selectStep(plannedStep).orElseThrow();
    }
}
