package io.convoy.execution.guard;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.StepContext;
import java.util.Optional;

/**
 * Delays a step for a reason other than data loss. Preconditions are checked in every poll, before the deletion guards
 * and the handler.
 */
public interface StepPrecondition {

    /**
     * Returns a waiting outcome, or empty if the step may proceed. This method is not called for a step that was marked
     * as done by hand.
     */
    Optional<Outcome> check(Position position, StepContext context);
}
