package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import java.util.Optional;

/**
 * What the runner calls in every poll of a step, before the deletion guards and the handler. Both kinds share one order,
 * because a preparation may remove what a precondition would object to, such as a lost node.
 */
public sealed interface StepPrelude extends Check permits StepPrecondition, StepPreparation {

    /**
     * Returns the outcome that takes the place of the handler's, usually a waiting one, or empty if the step may
     * proceed.
     */
    Optional<Outcome> check(Position position, StepContext context);
}
