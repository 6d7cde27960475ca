package io.convoy.execution.guard;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.StepContext;
import java.util.Optional;

/**
 * Observes a cluster across several steps of a run, and warns the operator without stopping the step. Use it where a stop would prolong
 * the harm.
 */
public interface RunWatcher {

    /**
     * Called after every poll, forwards and back, so it must be cheap where it does not apply and limit how often it reads the cluster.
     * It keeps what it has seen in the run's notes.
     *
     * @return the outcome of {@link StepObjections#raise}
     */
    Optional<Outcome> watch(Position position, StepContext context);
}
