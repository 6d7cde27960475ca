package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Position;
import java.util.List;

/**
 * The stored result of the data-loss checks in a step's latest poll. To override the step, an operator must accept
 * exactly the listed losses, by name.
 *
 * @param losses the losses that could not be ruled out; empty if all checks passed
 */
record GuardVerdict(List<StepObjection> losses) {

    private static final NoteKey<GuardVerdict> KEY = new NoteKey<>("guards", GuardVerdict.class);

    GuardVerdict {
        losses = List.copyOf(losses);
    }

    static NoteKey<GuardVerdict> noteKey(Position position) {
        return KEY.child(position.plan().steps().get(position.step()).id(), position.direction());
    }
}
