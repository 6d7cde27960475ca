package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import java.util.Optional;

/** Limits a downtime. Its row selects the steps at which the plan allows Convoy to cancel it. */
public interface DowntimeBound extends Check {

    /** Returns the name of the stop gate's proof, whose waiver also lifts the bound. */
    String name();

    /** Returns whether clients have begun to stop because the current gate has asked them to. */
    boolean areClientsStopping(ClientGate gate, StepContext context);

    /**
     * Returns why the downtime must be cancelled, which the caller then does. The stop gate must stay closed until that cause has gone,
     * or the clients would be stopped over and over.
     *
     * @param outcome the outcome of this poll of a step after the stop gate
     */
    Optional<String> decideCancellation(Position position, StepContext context, Outcome outcome);
}
