package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;

/** A check that runs after the step's handler, at the interval of its row. Neither method reads the cluster. */
public interface PeriodicCheck extends Check {

    /** Returns false while the run's notes show that there is nothing to do. */
    default boolean hasWork(Position position, StepContext context) {
        return true;
    }

    /** Returns true if the work cannot wait for the end of the interval. */
    default boolean isUrgent(Position position, StepContext context) {
        return false;
    }
}
