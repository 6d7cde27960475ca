package io.convoy.migration.execution.notes;

import io.convoy.common.base.StepId;
import java.time.Instant;

/**
 * Records, for the rest of a run, that a step's handler has requested the irreversible deletion of nodes. The checks
 * against data loss, which are repeated in every poll, then do not fail because those nodes are down.
 */
public record BegunDeletion(Instant at) {

    private static final NoteKey<BegunDeletion> KEY =
            new NoteKey<>("begun-deletion", BegunDeletion.class).holdingProof(BegunDeletion::at);

    public static void save(RunNotes notes, StepId step, Instant at) {
        notes.put(noteKey(step), new BegunDeletion(at));
    }

    public static boolean exists(RunNotes notes, StepId step) {
        return notes.find(noteKey(step)).isPresent();
    }

    private static NoteKey<BegunDeletion> noteKey(StepId step) {
        return KEY.child(step);
    }
}
