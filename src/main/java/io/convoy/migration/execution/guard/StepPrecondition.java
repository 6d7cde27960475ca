package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import java.util.Optional;

/**
 * Delays a step for a reason other than data loss. Preconditions are checked in every poll, before the deletion guards
 * and the handler.
 */
public interface StepPrecondition extends OrderedCheck {

    /**
     * Returns the outcome that takes the place of the handler's, usually a waiting one, or empty if the step may
     * proceed.
     */
    Optional<Outcome> check(Position position, StepContext context);

    /** Returns whether {@link #check} is called even for a step that was marked as done by hand. */
    default boolean isMandatory(Position position) {
        return false;
    }
}
