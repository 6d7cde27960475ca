package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import java.util.Optional;

/**
 * Observes a cluster across several steps of a run, and warns the operator of a problem without stopping the current
 * step. Use a watcher for problems that would last longer if the run stopped.
 */
public interface RunWatcher extends PeriodicCheck {

    /** Reads the cluster when the watcher is due, and keeps the result in the run's notes. Work that changes the cluster is a {@link BackgroundTask}. */
    default void read(Position position, StepContext context) {}

    /**
     * Reports after every poll, and about once a minute while the run rests.
     *
     * @return a warning for the operator, created by {@link StepObjections#raise}, or empty if there is none. A watcher with work in progress returns {@link Outcome.Waiting}, so that a blocked step is polled in time for it.
     */
    default Optional<Outcome> watch(Position position, StepContext context) {
        return Optional.empty();
    }
}
