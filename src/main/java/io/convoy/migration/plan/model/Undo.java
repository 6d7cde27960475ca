package io.convoy.migration.plan.model;

import java.util.Optional;

/**
 * Specifies how a step is rolled back, or why it is not.
 *
 * @param step the step that reverses it, or empty if no undo is needed or possible
 * @param why a description of the undo's effect, or the reason why there is none
 */
public record Undo(Optional<Step> step, String why) {

    public static Undo by(Step step, String why) {
        return new Undo(Optional.of(step), why);
    }

    public static Undo none(String why) {
        return new Undo(Optional.empty(), why);
    }

    /** Returns the first sentence of its effect, as a title. */
    public String summarize() {
        return why.replaceFirst("(?s)\\.( .*)?$", "");
    }
}
