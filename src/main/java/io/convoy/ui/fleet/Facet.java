package io.convoy.ui.fleet;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.convoy.api.inventory.ClusterFilter;
import io.convoy.api.inventory.ClusterSummary;
import io.convoy.ui.page.Look;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/** By what clusters are filtered and counted. */
enum Facet {
    KIND("Kind", cluster -> List.of(cluster.kind())),
    VERSION("Version", cluster -> List.of(cluster.version())),
    STATE("State", cluster -> List.of(cluster.state())),
    WAVE("Wave", cluster -> List.of(Objects.requireNonNullElse(cluster.wave(), ClusterFilter.NONE))),
    ENVIRONMENT("Environment", cluster -> List.of(cluster.environment())),
    REGION("Region", ClusterSummary::regions),
    TEAM("Owner", cluster -> List.of(Objects.requireNonNullElse(cluster.owner().team(), ClusterFilter.NONE)));

    private final String title;
    // It has no state.
    @SuppressWarnings("ImmutableEnumChecker")
    private final Function<ClusterSummary, List<String>> values;

    Facet(String title, Function<ClusterSummary, List<String>> values) {
        this.title = title;
        this.values = values;
    }

    /**
     * One value that some cluster has.
     *
     * @param word as people read it
     */
    record Value(String name, String word, long clusters, boolean chosen) {}

    public String title() {
        return title;
    }

    /** In the address. */
    public String parameter() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Each value with the number of its clusters, in the order of their names. */
    List<Value> values(List<ClusterSummary> clusters, String chosen) {
        return clusters.stream()
                .flatMap(cluster -> values.apply(cluster).stream())
                .collect(groupingBy(value -> value, TreeMap::new, counting()))
                .entrySet()
                .stream()
                .map(value -> new Value(
                        value.getKey(),
                        word(value.getKey()),
                        value.getValue(),
                        value.getKey().equals(chosen)))
                .toList();
    }

    private String word(String value) {
        if (value.equals(ClusterFilter.NONE)) {
            return "none";
        }
        return this == STATE ? Look.ofRun(value).word() : value;
    }
}
