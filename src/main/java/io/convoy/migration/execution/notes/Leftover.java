package io.convoy.migration.execution.notes;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * An item that an abandoned migration run (one that an operator ended without finishing it or rolling it back) leaves
 * for the operator to handle. The items are stored in the run's notes, its key-value data.
 *
 * @param step the id of the step to which the item belongs
 * @param text the description for the operator
 */
public record Leftover(Kind kind, String step, String text) {

    private static final NoteKey<StoredLeftovers> KEY = new NoteKey<>("leftovers", StoredLeftovers.class);

    /** The kind of leftover, which determines what the operator has to do. */
    @Schema(name = "Kind")
    public enum Kind {
        /** Data for which the run has not verified that another copy exists. It must not be deleted. */
        UNPROVEN,
        /** Nodes that the run had provisioned and did not delete. */
        NODES,
        /** The step that was interrupted. The cluster may still be working on it. */
        INTERRUPTED,
        /** A change that is still in effect. */
        IN_EFFECT,
        /** A step that was not started. */
        NOT_DONE,
        /** A temporary setting that Convoy restores by itself. */
        RELEASED
    }

    private record StoredLeftovers(List<Leftover> leftovers) {}

    public static void saveAll(RunNotes notes, List<Leftover> leftovers) {
        notes.put(KEY, new StoredLeftovers(leftovers));
    }

    /** Lists what the run has left behind. The list is empty unless the run was abandoned. */
    public static List<Leftover> listIn(RunNotes notes) {
        return notes.find(KEY).map(StoredLeftovers::leftovers).orElse(List.of());
    }
}
