package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;

/** Work that continues beside several steps of a run. Unlike a {@link RunWatcher}, it may change the cluster, so by default it stops while the run rests. */
public interface BackgroundTask {

    /** Does the next piece of work, after the step's poll. It must be cheap when it does not apply. */
    void advance(Position position, StepContext context);

    /** Returns true for a task that only keeps the run's earlier work from expiring, which a pause or a hold must not stop. */
    default boolean continuesAtRest() {
        return false;
    }
}
