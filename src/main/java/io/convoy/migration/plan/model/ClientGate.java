package io.convoy.migration.plan.model;

import io.convoy.migration.plan.model.StepTrait.Flag;
import java.util.Optional;

/**
 * A step that asks people, or calls a cutover webhook, to move, stop or start clients. It is recognised by the step's
 * traits and role, so plans do not store it.
 *
 * @param step the planned step, or its undo in a rollback
 * @param action what {@code step} asks for; the undo of a stop is a start, and the undo of a start is a stop
 */
public record ClientGate(Step step, Action action) {

    /** What the clients' owners are asked to do. */
    public enum Action {
        /** Clients change sides one by one, without downtime. */
        MOVE,
        STOP,
        START
    }

    /** Returns the gate that the step is when it is executed, if it is one. */
    public static Optional<ClientGate> ofStep(PlannedStep planned) {
        return of(planned.apply(), planned, Action.STOP, Action.START);
    }

    /** Returns the gate that the step's undo is, if it is one. */
    public static Optional<ClientGate> ofUndo(PlannedStep planned) {
        return planned.undo().step().flatMap(undo -> of(undo, planned, Action.START, Action.STOP));
    }

    private static Optional<ClientGate> of(Step step, PlannedStep planned, Action forStopId, Action forStartId) {
        if (!step.traits().has(Flag.ASKS_CLIENTS)) {
            return Optional.empty();
        }
        if (StepRole.STOPS_CLIENTS.matches(planned)) {
            return Optional.of(new ClientGate(step, forStopId));
        }
        return Optional.of(new ClientGate(step, StepRole.STARTS_CLIENTS.matches(planned) ? forStartId : Action.MOVE));
    }
}
