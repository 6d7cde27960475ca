package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.StepContext;

/** Tells whether clients may have been sent to the new nodes. */
public interface GateHistory {

    /** Returns false only if the run's record shows that none of its client gates has ever opened. */
    boolean mayHaveOpened(StepContext context);
}
