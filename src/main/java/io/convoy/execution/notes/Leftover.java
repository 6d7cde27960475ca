package io.convoy.execution.notes;

import java.util.List;

/**
 * One thing that an abandoned run leaves to the operator.
 *
 * @param step the id of the step that it belongs to
 */
public record Leftover(Kind kind, String step, String text) {

    private static final String KEY = "leftovers";

    /** What the operator has to do about it. */
    public enum Kind {
        /** Data whose other copy was not proven. It must not be deleted. */
        UNPROVEN,
        /** Nodes that the run ordered and did not delete. */
        NODES,
        /** The step that was interrupted. The cluster may still be working on it. */
        INTERRUPTED,
        /** A change that is still in effect. */
        IN_EFFECT,
        /** A step that was not begun. */
        NOT_DONE,
        /** A temporary setting that Convoy restores by itself. */
        RELEASED
    }

    private record Stored(List<Leftover> leftovers) {}

    public static void keepAll(RunNotes notes, List<Leftover> leftovers) {
        notes.keep(KEY, new Stored(leftovers));
    }

    /** Lists what the run has left; empty unless it was abandoned. */
    public static List<Leftover> listIn(RunNotes notes) {
        return notes.find(KEY, Stored.class).map(Stored::leftovers).orElse(List.of());
    }
}
