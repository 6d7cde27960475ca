package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import java.util.function.Function;

/** Gives a poll its {@link StreamGate}, and begins a gap for schema changes afterwards if one is due. */
public interface StreamSupervisor {

    Outcome supervise(Position position, StepContext context, Function<StepContext, Outcome> poll);

    /** Lets jobs get permits again once the repairs of a run that rests have ended. */
    default void observe(Position position, StepContext context) {}
}
