package io.convoy.execution.notes;

import io.convoy.base.StepId;
import java.util.Optional;

/**
 * An operator's statement that a step, or its undo, was done by hand.
 *
 * @param applied whether the step has ended by it; a poll that was already under way may finish the step first
 */
public record StepOverride(String reason, String by, boolean applied) {

    /** The direction is {@code FORWARD} or {@code BACK}. */
    public static Optional<StepOverride> find(RunNotes notes, StepId step, String direction) {
        return notes.find(key(step, direction), StepOverride.class);
    }

    public void keep(RunNotes notes, StepId step, String direction) {
        notes.keep(key(step, direction), this);
    }

    private static String key(StepId step, String direction) {
        return "override/" + step + "/" + direction;
    }
}
