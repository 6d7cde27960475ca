package io.convoy.execution.guard;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.StepContext;
import java.util.Optional;

/**
 * Observes a cluster across several steps of a run, and warns the operator without stopping the step. Use a watcher
 * where stopping would prolong the harm.
 */
public interface RunWatcher {

    /**
     * Checks the cluster after every poll, including during rollbacks. An implementation must be cheap when it does not
     * apply, must limit how often it reads the cluster, and stores its observations in the run's notes.
     *
     * @return the outcome of {@link StepObjections#raise}
     */
    Optional<Outcome> watch(Position position, StepContext context);
}
