package io.convoy.execution.engine;

import io.convoy.execution.notes.StepOverride;
import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.store.JsonMemory;
import io.convoy.execution.store.JsonNotes;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import java.util.Optional;

/**
 * One call of a handler that has been claimed: its intent is on record, nothing is done yet.
 *
 * @param run as it was written by the claim; its epoch admits the one write that settles the call
 * @param memory read by the call, and to be kept as it leaves it
 */
public record ClaimedStep(
        Run run,
        ChangePlan plan,
        PlannedStep planned,
        Direction direction,
        Attempt attempt,
        JsonMemory memory,
        JsonNotes notes,
        Optional<String> confirmation,
        Optional<StepOverride> override) {

    /** What is to be brought about: the step, or its undo on the way back. */
    Step step() {
        return direction.selectStep(planned).orElseThrow();
    }
}
