package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Plurals;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The rows that a run's comparisons have reconciled, because the replicas within a datacenter disagreed.
 *
 * @param rowsByTable the counts by {@code keyspace.table}
 */
public record OldInconsistencies(Map<String, Long> rowsByTable) {
    private static final NoteKey<OldInconsistencies> NOTE =
            new NoteKey<>("old-inconsistencies", OldInconsistencies.class);
    private static final int MAX_NAMED_TABLES = 5;

    public static OldInconsistencies load(RunNotes notes) {
        return notes.find(NOTE).orElse(new OldInconsistencies(Map.of()));
    }

    static void add(Map<String, Long> rowsByTable, StepContext context) {
        if (rowsByTable.isEmpty()) {
            return;
        }
        Map<String, Long> total = new TreeMap<>(load(context.notes()).rowsByTable);
        rowsByTable.forEach((table, rows) -> total.merge(table, rows, Long::sum));
        context.notes().put(NOTE, new OldInconsistencies(total));
        context.notes()
                .putMeasurement(
                        NOTE.text(),
                        new Measurement(
                                "Rows on which the replicas within a datacenter disagreed",
                                context.now(),
                                "The datacenters' quorums returned different rows. Convoy repaired these partitions, across datacenters only if the old replicas disagreed (or the new ones, after an old node was replaced), and then read equal rows.",
                                List.of("table", "rows"),
                                total.entrySet().stream()
                                        .map(table -> List.of(table.getKey(), String.valueOf(table.getValue())))
                                        .toList(),
                                List.of(
                                        "An inconsistent row for which both quorums gave the same answer is not counted.",
                                        "A row that was written to one replica cannot be told from a deleted row whose tombstones were purged. Both were kept.")));
    }

    /** Returns a sentence without its full stop, or empty if no row was reconciled. */
    public Optional<String> describe() {
        long rows = rowsByTable.values().stream().mapToLong(Long::longValue).sum();
        String tables = new TreeMap<>(rowsByTable)
                .entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .limit(MAX_NAMED_TABLES)
                        .map(table -> table.getKey() + ": " + table.getValue())
                        .collect(Collectors.joining(", "));
        return rows == 0
                ? Optional.empty()
                : Optional.of("The move has reconciled " + Plurals.format(rows, "row")
                        + " on which the replicas within a datacenter disagreed (" + tables
                        + (rowsByTable.size() > MAX_NAMED_TABLES ? ", …" : "")
                        + "). Only a full repair finds the others");
    }
}
