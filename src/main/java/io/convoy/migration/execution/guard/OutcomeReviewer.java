package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import java.util.Optional;

/** A check that may answer a step's question once all other checks have reported. */
public interface OutcomeReviewer extends Check {

    /** Gathers evidence after the guards have passed, and before the gate's proofs and the handler. */
    void observe(Position position, StepContext context);

    /** Returns the poll's final outcome. Without findings, the watchers were not called. */
    Outcome review(Outcome outcome, Optional<WatcherFindings> findings, Position position, StepContext context);
}
