package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;

/** Work that continues beside several steps of a run. Unlike a {@link RunWatcher}, it may change the cluster, so by default it stops while the run rests. */
public interface BackgroundTask extends PeriodicCheck {

    /** Does the next piece of work, after the step's poll. */
    void advance(Position position, StepContext context);
}
