package io.convoy.cassandra.marks;

import io.convoy.execution.notes.RunNotes;
import java.util.Optional;

/**
 * The run note that holds the {@link HintLossSnapshot} from the start of the last repair of a SimpleStrategy keyspace.
 *
 * @param begun the snapshot that was taken when the repair began
 * @param isComplete whether the repair has succeeded
 */
public record RepairMark(Mark begun, boolean isComplete) {

    public static void begin(RunNotes notes, String keyspace, Mark mark) {
        notes.put(key(keyspace), new RepairMark(mark, false));
    }

    public static void complete(RunNotes notes, String keyspace) {
        notes.find(key(keyspace), RepairMark.class)
                .ifPresent(repair -> notes.put(key(keyspace), new RepairMark(repair.begun, true)));
    }

    /** Returns the snapshot from the start of the keyspace's last repair, if that repair has succeeded. */
    public static Optional<Mark> findComplete(RunNotes notes, String keyspace) {
        return notes.find(key(keyspace), RepairMark.class)
                .filter(RepairMark::isComplete)
                .map(RepairMark::begun);
    }

    private static String key(String keyspace) {
        return "repair-mark/" + keyspace;
    }
}
