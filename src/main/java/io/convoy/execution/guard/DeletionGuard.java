package io.convoy.execution.guard;

import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.Step;
import java.util.Optional;

/**
 * Repeats one proof immediately before a step destroys a copy of data, or gives up the way to it.
 *
 * <p>Every guard that applies is checked in the same poll as the step's handler, before it, at every poll and in rollbacks too. A guard
 * therefore also meets a deletion that is half done. It relies on the cluster and on the run's notes, never on an earlier step having
 * ended: an operator may have overridden that step.
 */
public interface DeletionGuard {

    /**
     * Describes the most that this step can lose if the guard is skipped; empty if the guard does not apply to the step. It reads
     * nothing from the cluster. An operator who cannot obtain the proof, for example from dead nodes, has to name this loss.
     *
     * @param step the step, or its undo in a rollback
     */
    Optional<StepObjection> findRisk(Step step, Position position);

    /**
     * Repeats the proof. A failed read is thrown; it never counts as proof.
     *
     * @return empty if the step may act; otherwise {@link StepObjections#raise}'s outcome, or a wait while the proof is being made
     */
    Optional<Outcome> check(Step step, Position position, StepContext context);
}
