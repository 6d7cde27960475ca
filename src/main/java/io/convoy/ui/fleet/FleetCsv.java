package io.convoy.ui.fleet;

import static java.util.stream.Collectors.joining;

import io.convoy.api.inventory.ClusterSummary;
import java.util.List;
import java.util.stream.Stream;

/** Renders the cluster list as CSV (RFC 4180). */
final class FleetCsv {

    private FleetCsv() {}

    static String render(List<ClusterSummary> clusters, List<FleetColumn> columns) {
        String headerLine = formatLine(
                Stream.concat(Stream.of("cluster", "state"), columns.stream().map(FleetColumn::word)));
        return clusters.stream()
                .map(cluster -> formatLine(Stream.concat(
                        Stream.of(cluster.name(), cluster.state()),
                        columns.stream().map(column -> cellValue(cluster, column)))))
                .collect(joining("", headerLine, ""));
    }

    /** Returns a cell's value. Sizes are plain byte counts, so that a spreadsheet can sum them. */
    private static String cellValue(ClusterSummary cluster, FleetColumn column) {
        boolean isKnownSize = column == FleetColumn.SIZE && cluster.dataSize() != null;
        return isKnownSize ? String.valueOf(cluster.dataSize()) : column.cellText(cluster);
    }

    private static String formatLine(Stream<String> cells) {
        return cells.map(FleetCsv::escapeCell).collect(joining(",", "", "\r\n"));
    }

    /**
     * Quotes a cell if necessary. Text that a spreadsheet would execute as a formula is prefixed with an apostrophe.
     */
    static String escapeCell(String text) {
        String neutralized = text.matches("(?s)[=+\\-@\\t\\r].*") ? "'" + text : text;
        return neutralized.matches("[^\",\r\n]*") ? neutralized : '"' + neutralized.replace("\"", "\"\"") + '"';
    }
}
