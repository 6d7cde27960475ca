package io.convoy.migration.execution.notes;

import io.convoy.common.base.StepId;
import java.util.Optional;

/**
 * The nodes that a leaving datacenter had after its latest decommission. The plan cannot tell, because nodes that are
 * down are removed out of turn.
 *
 * @param countedBy that decommission; empty in the notes of older releases
 */
public record RemainingNodes(long count, Optional<StepId> countedBy) {

    private static final NoteKey<RemainingNodes> KEY = new NoteKey<>("remaining-nodes", RemainingNodes.class);

    public static boolean existIn(RunNotes notes, String datacenter) {
        return notes.find(keyOf(datacenter))
                .filter(remaining -> remaining.count > 0)
                .isPresent();
    }

    /** Returns whether this very step has left nodes. An overridden step has counted none. */
    public static boolean existAfter(RunNotes notes, String datacenter, StepId step) {
        return notes.find(keyOf(datacenter))
                .filter(remaining -> remaining.count > 0 && remaining.countedBy.equals(Optional.of(step)))
                .isPresent();
    }

    public void saveTo(RunNotes notes, String datacenter) {
        notes.put(keyOf(datacenter), this);
    }

    private static NoteKey<RemainingNodes> keyOf(String datacenter) {
        return KEY.child(datacenter);
    }
}
