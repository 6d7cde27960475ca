package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The partitions and ranges of a keyspace that a run's comparisons did not simply read and find equal, for the evidence. */
record ComparisonRemarks(List<Remark> remarks) {

    private static final NoteKey<ComparisonRemarks> KEY = new NoteKey<>("comparison-remarks", ComparisonRemarks.class);

    /** The limit for each table and kind. */
    private static final int MAX_STORED = 20;

    enum Kind {
        COUNTERS_REPAIRED("counters differed, and were repaired across both datacenters"),
        POSSIBLY_DELETED(
                "rows differed, and were repaired across both datacenters. Its gc_grace_seconds is under a day, so they may have been deleted rows"),
        EQUAL_TREES("too many tombstones prevent a read. After a repair, all replicas had equal Merkle trees"),
        REPAIRED_ONLY(
                "too many tombstones prevent a read. A repair across both datacenters succeeded, but no equal trees confirm it, as when clients keep writing"),

        WAIVED("waived, so the statements above do not cover this");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    record Remark(String table, Kind kind, TokenSubrange tokens) {}

    static void add(RunNotes notes, TablePart part, Kind kind) {
        List<Remark> remarks = new ArrayList<>(load(notes, part.keyspace()));
        Remark remark = new Remark(part.qualifiedTable(), kind, part.subrange());
        long similar = remarks.stream()
                .filter(other -> other.kind() == kind && other.table().equals(remark.table()))
                .count();
        if (similar < MAX_STORED && !remarks.contains(remark)) {
            remarks.add(remark);
            notes.put(KEY.child(part.keyspace()), new ComparisonRemarks(remarks));
        }
    }

    /** Returns one statement for each table and kind. */
    static List<String> describe(RunNotes notes, String keyspace) {
        return load(notes, keyspace).stream()
                .collect(Collectors.groupingBy(
                        remark -> Map.entry(remark.table(), remark.kind()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(similar -> "Table " + similar.get(0).table() + ", at "
                        + similar.stream()
                                .map(remark -> remark.tokens().describe())
                                .collect(Collectors.joining(", "))
                        + (similar.size() < MAX_STORED ? "" : " and possibly more") + ": "
                        + similar.get(0).kind().text)
                .toList();
    }

    private static List<Remark> load(RunNotes notes, String keyspace) {
        return notes.find(KEY.child(keyspace)).map(ComparisonRemarks::remarks).orElse(List.of());
    }
}
