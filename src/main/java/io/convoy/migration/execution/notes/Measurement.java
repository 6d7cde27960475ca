package io.convoy.migration.execution.notes;

import java.time.Instant;
import java.util.List;

/**
 * A table of values that were read from a cluster, for the run's report to auditors.
 *
 * @param method how the values were read, in one or two sentences
 * @param rows the rows, each with one cell for each column
 * @param unobserved what this method cannot see or failed to read, one sentence each
 */
public record Measurement(
        String title,
        Instant at,
        String method,
        List<String> columns,
        List<List<String>> rows,
        List<String> unobserved) {

    static final NoteKey<Measurement> KEY = new NoteKey<>("measurement", Measurement.class);

    public Measurement {
        columns = List.copyOf(columns);
        rows = rows.stream().map(List::copyOf).toList();
        unobserved = List.copyOf(unobserved);
        for (List<String> row : rows) {
            if (row.size() != columns.size()) {
                throw new IllegalArgumentException("The row " + row + " of '" + title + "' does not fit " + columns);
            }
        }
    }
}
