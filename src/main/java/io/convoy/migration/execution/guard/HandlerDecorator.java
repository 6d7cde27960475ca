package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import java.util.function.Supplier;

/** Surrounds the call of a step's handler, once the guards and the proofs of a client gate have let the step pass. An earlier row surrounds a later one. */
public interface HandlerDecorator extends Check {

    Outcome advance(Position position, StepContext context, Supplier<Outcome> handler);
}
