package io.convoy.migration.execution.notes;

import io.convoy.common.base.RunId;
import java.util.List;

/**
 * Marks the run of a follow-up plan, for the code that sees only its notes. They lack what the abandoned runs have done.
 *
 * @param abandonedRuns the latest comes first
 */
public record FollowUp(List<RunId> abandonedRuns) {

    private static final NoteKey<FollowUp> KEY = new NoteKey<>("follow-up", FollowUp.class);

    public FollowUp {
        abandonedRuns = List.copyOf(abandonedRuns);
    }

    /** Stores the mark once, unless the run follows no other. */
    public static void record(RunNotes notes, List<RunId> abandonedRuns) {
        if (!abandonedRuns.isEmpty() && !existsIn(notes)) {
            notes.put(KEY, new FollowUp(abandonedRuns));
        }
    }

    public static boolean existsIn(RunNotes notes) {
        return notes.find(KEY).isPresent();
    }

    public static List<RunId> listAbandonedRuns(RunNotes notes) {
        return notes.find(KEY).map(FollowUp::abandonedRuns).orElse(List.of());
    }
}
