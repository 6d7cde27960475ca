package io.convoy.migration.execution.runner;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.notes.StepOverride;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.WindDown;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Everything that a worker needs to call a step's handler once, after it has claimed the run for one poll. The attempt
 * is already stored, but the handler has not been called yet.
 *
 * @param run the run as it was stored at the start of the poll; its epoch is an optimistic-locking version that permits
 *     exactly one more write, which stores the call's outcome
 * @param memory the state that the handler keeps between polls; the handler may change it, and it is stored afterwards
 * @param notes the state that all steps of the run share
 * @param confirmation the operator's comment, if an operator has confirmed this step
 * @param override the operator's statement that the step was done by hand, if there is one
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
        Optional<StepOverride> override,
        WindDown windDown) {

    /** Returns a copy whose run has the source's new conditions, which are stored when the poll is settled. */
    ClaimedStep withConditions(RunConditions.Source source, List<Condition> found, Instant now) {
        return new ClaimedStep(
                run.withConditions(source, found, now),
                plan,
                plannedStep,
                direction,
                attempt,
                memory,
                notes,
                confirmation,
                override,
                windDown);
    }

    /** Returns the step to execute: the planned step, or its undo step during a rollback. */
    Step step() {
        return direction.selectStep(plannedStep).orElseThrow();
    }
}
