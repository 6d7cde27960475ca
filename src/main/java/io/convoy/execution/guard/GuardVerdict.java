package io.convoy.execution.guard;

import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Position;
import java.util.List;

/**
 * The result of the deletion guards in a step's latest poll, against which an override is validated.
 *
 * @param losses the losses that an override must name; empty if all guards passed
 */
record GuardVerdict(List<StepObjection> losses) {

    GuardVerdict {
        losses = List.copyOf(losses);
    }

    static String noteKey(Position position) {
        return "guards/" + position.plan().steps().get(position.step()).id() + "/" + position.direction();
    }
}
