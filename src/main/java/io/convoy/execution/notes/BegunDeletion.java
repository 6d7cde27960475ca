package io.convoy.execution.notes;

import io.convoy.base.StepId;
import java.time.Instant;

/**
 * A run note that records that a step's handler has ordered an irreversible deletion. The nodes go down afterwards,
 * which a guard must not treat as a failure.
 */
public record BegunDeletion(Instant at) {

    public static void save(RunNotes notes, StepId step, Instant at) {
        notes.put(noteKey(step), new BegunDeletion(at));
    }

    public static boolean exists(RunNotes notes, StepId step) {
        return notes.find(noteKey(step), BegunDeletion.class).isPresent();
    }

    private static String noteKey(StepId step) {
        return "begun-deletion/" + step;
    }
}
