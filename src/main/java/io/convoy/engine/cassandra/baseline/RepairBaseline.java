package io.convoy.engine.cassandra.baseline;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Optional;

/**
 * The nodes' hint counters from the start of the last repair of a SimpleStrategy keyspace, stored with the run.
 * Comparing them with a later {@link HintLossSnapshot} shows whether a replica may have missed a write since the
 * repair.
 *
 * @param begun the snapshot that was taken when the repair began
 * @param isComplete whether the repair has succeeded
 */
public record RepairBaseline(HintLossSnapshot begun, boolean isComplete) {

    private static final NoteKey<RepairBaseline> KEY = new NoteKey<>("repair-mark", RepairBaseline.class);

    public static void recordStart(RunNotes notes, String keyspace, HintLossSnapshot snapshot) {
        notes.put(noteKey(keyspace), new RepairBaseline(snapshot, false));
    }

    public static void recordCompletion(RunNotes notes, String keyspace) {
        notes.find(noteKey(keyspace))
                .ifPresent(repair -> notes.put(noteKey(keyspace), new RepairBaseline(repair.begun, true)));
    }

    /**
     * Returns the nodes' hint counters from the start of the keyspace's last repair, or empty unless that repair has
     * succeeded.
     */
    public static Optional<HintLossSnapshot> findComplete(RunNotes notes, String keyspace) {
        return notes.find(noteKey(keyspace)).filter(RepairBaseline::isComplete).map(RepairBaseline::begun);
    }

    private static NoteKey<RepairBaseline> noteKey(String keyspace) {
        return KEY.child(keyspace);
    }
}
