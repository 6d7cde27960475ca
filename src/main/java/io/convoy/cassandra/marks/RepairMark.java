package io.convoy.cassandra.marks;

import io.convoy.execution.notes.RunNotes;
import java.util.Optional;

/** Remembers the {@link Mark} with which the last repair of a keyspace on SimpleStrategy began. */
public record RepairMark(Mark begun, boolean isComplete) {

    public static void begin(RunNotes notes, String keyspace, Mark mark) {
        notes.keep(key(keyspace), new RepairMark(mark, false));
    }

    public static void complete(RunNotes notes, String keyspace) {
        notes.find(key(keyspace), RepairMark.class)
                .ifPresent(repair -> notes.keep(key(keyspace), new RepairMark(repair.begun, true)));
    }

    /** Returns the mark if that repair has succeeded. */
    public static Optional<Mark> findComplete(RunNotes notes, String keyspace) {
        return notes.find(key(keyspace), RepairMark.class)
                .filter(RepairMark::isComplete)
                .map(RepairMark::begun);
    }

    private static String key(String keyspace) {
        return "repair-mark/" + keyspace;
    }
}
