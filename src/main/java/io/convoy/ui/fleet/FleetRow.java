package io.convoy.ui.fleet;

import io.convoy.api.inventory.ClusterSummary;
import io.convoy.ui.page.Look;
import java.util.List;

/** One cluster of the list. */
record FleetRow(String name, Look state, Outlooks.Outlook outlook, List<Cell> cells) {

    /** What a column says of it. */
    record Cell(FleetColumn column, String text) {}

    static FleetRow of(ClusterSummary cluster, List<FleetColumn> columns, Outlooks.Outlook outlook) {
        return new FleetRow(
                cluster.name(),
                Look.ofRun(cluster.state()),
                outlook,
                columns.stream()
                        .map(column -> new Cell(column, column.of(cluster)))
                        .toList());
    }
}
