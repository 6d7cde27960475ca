package io.convoy.ui.fleet;

import io.convoy.api.inventory.ClusterSummary;
import io.convoy.ui.page.StateStyle;
import java.util.List;

/** One row of the cluster list. */
record FleetRow(String name, StateStyle state, ClusterOutlookLoader.ClusterOutlook outlook, List<Cell> cells) {

    /** The text of one column in a row. */
    record Cell(FleetColumn column, String text) {}

    static FleetRow of(ClusterSummary cluster, List<FleetColumn> columns, ClusterOutlookLoader.ClusterOutlook outlook) {
        return new FleetRow(
                cluster.name(),
                StateStyle.ofRun(cluster.state()),
                outlook,
                columns.stream()
                        .map(column -> new Cell(column, column.cellText(cluster)))
                        .toList());
    }
}
