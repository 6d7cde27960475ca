package io.convoy.ui.fleet;

import static java.util.stream.Collectors.joining;

import io.convoy.api.inventory.ClusterSummary;
import java.util.List;
import java.util.stream.Stream;

/** Renders the cluster list as CSV (RFC 4180). */
final class FleetCsv {

    private FleetCsv() {}

    static String of(List<ClusterSummary> clusters, List<FleetColumn> columns) {
        String heads = line(
                Stream.concat(Stream.of("cluster", "state"), columns.stream().map(FleetColumn::word)));
        return clusters.stream()
                .map(cluster -> line(Stream.concat(
                        Stream.of(cluster.name(), cluster.state()),
                        columns.stream().map(column -> value(cluster, column)))))
                .collect(joining("", heads, ""));
    }

    /** Returns a cell's value. Sizes are plain byte counts, so that a spreadsheet can sum them. */
    private static String value(ClusterSummary cluster, FleetColumn column) {
        boolean size = column == FleetColumn.SIZE && cluster.dataSize() != null;
        return size ? String.valueOf(cluster.dataSize()) : column.of(cluster);
    }

    private static String line(Stream<String> cells) {
        return cells.map(FleetCsv::cell).collect(joining(",", "", "\r\n"));
    }

    /**
     * Quotes a cell if necessary. Text that a spreadsheet would execute as a formula is prefixed with an apostrophe.
     */
    static String cell(String text) {
        String harmless = text.matches("(?s)[=+\\-@\\t\\r].*") ? "'" + text : text;
        return harmless.matches("[^\",\r\n]*") ? harmless : '"' + harmless.replace("\"", "\"\"") + '"';
    }
}
