package io.convoy.ui.fleet;

import io.convoy.api.inventory.ClusterSummary;
import io.convoy.ui.page.Look;
import java.util.List;

/** One row of the cluster list. */
record FleetRow(String name, Look state, Outlooks.Outlook outlook, List<Cell> cells) {

    /** The text of one column in a row. */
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
