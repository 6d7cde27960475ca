package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import java.util.Optional;

/**
 * Observes a cluster across several steps of a run, and warns the operator of a problem without stopping the current
 * step. Use a watcher for problems that would last longer if the run stopped.
 */
public interface RunWatcher {

    /**
     * Checks the cluster after every poll, and about once a minute while the run rests. It must leave the cluster as it is;
     * work that changes it is a {@link BackgroundTask}. An implementation must be cheap when it does not
     * apply and must limit how often it reads the cluster. It keeps its observations in {@code context.notes()}, which
     * last for the whole run.
     *
     * @return a warning for the operator, created by {@link StepObjections#raise}, or empty if there is none. A watcher with work in progress returns {@link Outcome.Waiting}, so that a blocked step is polled in time for it.
     */
    Optional<Outcome> watch(Position position, StepContext context);
}
