package io.convoy.migration.execution.notes;

import io.convoy.common.base.StepId;
import java.util.List;
import java.util.Optional;

/**
 * An operator's statement that a migration step, or its undo, was done by hand, so that Convoy skips it. It is stored
 * in the run's notes, a key-value store that each run has.
 *
 * @param by the operator's name
 * @param applied whether Convoy actually skipped the step because of this statement; it stays false if a poll that was
 *     already in progress completed the step normally
 */
public record StepOverride(String reason, String by, boolean applied) {

    private static final NoteKey<StepOverride> KEY = new NoteKey<>("override", StepOverride.class);

    /**
     * Returns the override of a step, if any.
     *
     * @param direction {@code FORWARD} or {@code BACK}
     */
    public static Optional<StepOverride> find(RunNotes notes, StepId step, String direction) {
        return notes.find(noteKey(step, direction));
    }

    public static List<StepOverride> listIn(RunNotes notes) {
        return notes.findAll(KEY);
    }

    public void save(RunNotes notes, StepId step, String direction) {
        notes.put(noteKey(step, direction), this);
    }

    public static void remove(RunNotes notes, StepId step, String direction) {
        notes.remove(noteKey(step, direction));
    }

    private static NoteKey<StepOverride> noteKey(StepId step, String direction) {
        return KEY.child(step, direction);
    }
}
