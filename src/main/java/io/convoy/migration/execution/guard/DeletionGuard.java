package io.convoy.migration.execution.guard;

import io.convoy.common.base.Deletable;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import java.util.Optional;

/**
 * Verifies again, immediately before a step deletes a copy of data or makes it unreachable, that no data will be lost.
 *
 * <p>Every applicable guard is checked before the step's handler in every poll, including during rollbacks. A guard
 * must therefore cope with a deletion that is half done. It may rely on the cluster and on the data that the run has
 * stored, but never on an earlier step having completed, because an operator may have marked that step as done by hand.
 */
public interface DeletionGuard extends Check {

    /**
     * Describes the worst data loss that the step can cause if this guard is skipped.
     * This method does not read the cluster. If the guard's check cannot succeed, for example because
     * nodes are dead, an operator can continue only by explicitly accepting this loss.
     *
     * @param step the step, or its undo in a rollback
     */
    StepObjection describeRisk(Step step, Position position);

    /**
     * Verifies on the cluster that the step loses no data. A failed read throws an exception and never counts as
     * success.
     *
     * @return empty if the step may proceed; otherwise the outcome of {@link StepObjections#raise}, or a waiting
     *     outcome while the verification is in progress
     */
    Optional<Outcome> check(Step step, Position position, StepContext context);

    /**
     * Returns whether this guard's check, or the acceptance of its loss, allows the step to destroy the subject. It is
     * asked only if it applies to the step and all guards have passed. A guard that only adds a condition to another
     * guard's proof covers nothing.
     */
    default boolean covers(Deletable subject, Step step, Position position) {
        return false;
    }
}
