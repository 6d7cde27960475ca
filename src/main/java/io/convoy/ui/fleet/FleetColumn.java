package io.convoy.ui.fleet;

import io.convoy.api.inventory.ClusterSummary;
import io.convoy.ui.page.PageView;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;

/** An optional column of the cluster list. */
enum FleetColumn {
    KIND("Software", false, true, cluster -> cluster.kind() + " " + cluster.version()),
    ENVIRONMENT("Environment", false, false, ClusterSummary::environment),
    TIER("Tier", false, false, ClusterSummary::tier),
    REGION("Region", false, true, cluster -> String.join(", ", cluster.regions())),
    NODES("Nodes", true, true, cluster -> String.valueOf(cluster.nodes())),
    SIZE("Data", true, true, cluster -> cluster.dataSize() == null ? "" : PageView.formatSize(cluster.dataSize())),
    TEAM(
            "Owner",
            false,
            true,
            cluster -> Objects.requireNonNullElse(cluster.owner().team(), "")),
    STRATEGY("Strategy", false, false, cluster -> Objects.requireNonNullElse(cluster.strategy(), "")),
    WAVE("Wave", false, true, cluster -> Objects.requireNonNullElse(cluster.wave(), ""));

    private final String title;
    private final boolean numeric;
    private final boolean shownByDefault;
    // The function is stateless, so the enum is immutable.
    @SuppressWarnings("ImmutableEnumChecker")
    private final Function<ClusterSummary, String> textOf;

    FleetColumn(String title, boolean numeric, boolean shownByDefault, Function<ClusterSummary, String> textOf) {
        this.title = title;
        this.numeric = numeric;
        this.shownByDefault = shownByDefault;
        this.textOf = textOf;
    }

    /** Returns the named columns, or the default columns if no names are given. */
    static List<FleetColumn> selectedOrDefault(List<String> names) {
        return Arrays.stream(values())
                .filter(column -> names.isEmpty() ? column.shownByDefault : names.contains(column.word()))
                .toList();
    }

    public String title() {
        return title;
    }

    public boolean isNumber() {
        return numeric;
    }

    /** Returns the column's name in URLs. For most columns it is also a sort key. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    String cellText(ClusterSummary cluster) {
        return textOf.apply(cluster);
    }
}
