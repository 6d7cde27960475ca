package io.convoy.execution.guard;

import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Position;
import java.util.List;

/**
 * What the guards said at the latest poll of a step. An override is decided by it.
 *
 * @param losses what an override has to name; empty if every guard let the step act
 */
record GuardVerdict(List<StepObjection> losses) {

    GuardVerdict {
        losses = List.copyOf(losses);
    }

    static String key(Position position) {
        return "guards/" + position.plan().steps().get(position.step()).id() + "/" + position.direction();
    }
}
