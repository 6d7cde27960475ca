package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import java.util.Optional;

/**
 * A condition that must hold for as long as Convoy asks for clients to be moved, stopped or started. Engines implement
 * it as beans. {@link ClientGates} checks every proof before the gate's handler in every poll, also in a rollback.
 * A proof for a start should also apply to the stop before it, so that an obstacle is found before the downtime begins.
 */
public interface ClientGateProof extends Check {

    /**
     * Returns a stable name such as {@code hints}. An operator leaves one out of a run by waiving {@code proof:NAME}.
     */
    String name();

    /**
     * Checks the condition on the cluster. A failed read throws an exception, which closes the gate. State that must
     * last until the next poll belongs in {@code context.notes()}.
     *
     * @return empty if the proof holds. Otherwise the reason and the remedy, as {@link Outcome.Blocked}, {@link
     *     Outcome.NeedsOperator} or the outcome of {@link StepObjections#raise} for waivable objections; or {@link
     *     Outcome.Waiting} while the proof is in progress and needs no operator.
     */
    Optional<Outcome> check(ClientGate gate, Position position, StepContext context);

    /** Returns why one application may not return to the side that it has left, although the gate is open. A failed read throws. */
    default Optional<String> findReturnObstacle(Position position, StepContext context) {
        return Optional.empty();
    }
}
