package io.convoy.execution.guard;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.StepContext;
import java.util.Optional;

/** Holds a step back for a reason that is no loss of data. It is checked in the same poll as the handler, before the guards. */
public interface StepPrecondition {

    /** Returns the wait; empty if the step may act. It is not asked for a step that was done by hand. */
    Optional<Outcome> check(Position position, StepContext context);
}
