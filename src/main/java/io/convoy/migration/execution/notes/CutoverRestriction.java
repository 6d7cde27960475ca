package io.convoy.migration.execution.notes;

import java.util.List;
import java.util.Optional;

/**
 * Restricts a step that moves applications one by one. Such a step is still polled when any other would have to wait, so
 * that no application is left stopped.
 *
 * @param objections what an operator can waive to lift the restriction
 */
public record CutoverRestriction(String reason, List<StepObjection> objections) {

    private static final NoteKey<CutoverRestriction> KEY =
            new NoteKey<>("cutover-restriction", CutoverRestriction.class);

    /** Each cause updates its note before every poll. */
    public enum Cause {
        /** A hold, a freeze or a closed window: no further application is asked to leave. */
        SCHEDULE,
        /** A proof of the gate fails: in addition, none is released into the destination. */
        GATE;

        public Optional<CutoverRestriction> find(RunNotes notes) {
            return notes.find(noteKey());
        }

        public void update(RunNotes notes, Optional<CutoverRestriction> restriction) {
            if (!find(notes).equals(restriction)) {
                restriction.ifPresentOrElse(present -> notes.put(noteKey(), present), () -> notes.remove(noteKey()));
            }
        }

        private NoteKey<CutoverRestriction> noteKey() {
            return KEY.child(name());
        }
    }
}
