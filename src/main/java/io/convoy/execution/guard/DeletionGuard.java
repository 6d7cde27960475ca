package io.convoy.execution.guard;

import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.Step;
import java.util.Optional;

/**
 * Repeats a safety proof immediately before a step deletes a copy of data or makes it unreachable.
 *
 * <p>Every applicable guard is checked before the step's handler in every poll, including during rollbacks. A guard
 * must therefore cope with a deletion that is half done. It may rely on the cluster and on the run's notes, but never
 * on an earlier step having completed, because an operator may have overridden that step.
 */
public interface DeletionGuard {

    /**
     * Describes the worst loss that the step can cause if this guard is skipped, or returns empty if the guard does not
     * apply. This method does not read the cluster. An operator who cannot obtain the proof, for example from dead
     * nodes, must name this loss.
     *
     * @param step the step, or its undo in a rollback
     */
    Optional<StepObjection> findRisk(Step step, Position position);

    /**
     * Repeats the proof. A failed read throws an exception and never counts as proof.
     *
     * @return empty if the step may proceed; otherwise the outcome of {@link StepObjections#raise}, or a waiting
     *     outcome while the proof is in progress
     */
    Optional<Outcome> check(Step step, Position position, StepContext context);
}
