package io.convoy.execution.notes;

import io.convoy.base.StepId;
import java.time.Instant;

/**
 * Records that a step's handler has ordered a deletion that cannot be taken back. From then on the nodes go down, which a guard must
 * not take for a failure.
 */
public record BegunDeletion(Instant at) {

    public static void keep(RunNotes notes, StepId step, Instant at) {
        notes.keep(key(step), new BegunDeletion(at));
    }

    public static boolean exists(RunNotes notes, StepId step) {
        return notes.find(key(step), BegunDeletion.class).isPresent();
    }

    private static String key(StepId step) {
        return "begun-deletion/" + step;
    }
}
