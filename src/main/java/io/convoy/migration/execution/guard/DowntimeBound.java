package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import java.util.Optional;

/** The proof of a stop gate that also limits the downtime behind that gate. It is asked only going forward. */
public interface DowntimeBound extends ClientGateProof {

    /** Returns whether the plan allows Convoy to cancel the downtime to which the step belongs. */
    boolean allowsCancellation(Position position);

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
