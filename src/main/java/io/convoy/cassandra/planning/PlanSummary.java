package io.convoy.cassandra.planning;

import io.convoy.cassandra.preflight.ClusterMigration;
import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.inventory.model.Plurals;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the short summary at the top of a plan that adds datacenters. */
final class PlanSummary {

    private PlanSummary() {}

    static String of(ClusterMigration all) {
        String sketch = all.first().observed().isPresent()
                ? ""
                : "A sketch from the inventory alone, because Convoy could not observe the cluster. ";
        return sketch
                + all.moves().stream().map(PlanSummary::begin).collect(Collectors.joining(" "))
                + end(all)
                + others(all);
    }

    private static String begin(DatacenterMigration move) {
        String target = move.targetName();
        int nodes = move.targetNodes().size();
        return "Datacenter " + target + " (" + Plurals.format(nodes, "node") + ", "
                + move.target().provider() + " "
                + move.target().region() + ") joins cluster " + move.cluster().name() + " beside " + move.source()
                + " ("
                + Plurals.format(move.sourceNodes().size(), "node") + "). It gets every keyspace, is filled from "
                + move.source()
                + " and compared with it.";
    }

    private static String end(ClusterMigration all) {
        List<String> leaving =
                all.replacing().stream().map(DatacenterMigration::source).toList();
        if (leaving.isEmpty()) {
            return " Nothing is removed, and clients continue unchanged.";
        }
        return " Then the clients move, Convoy checks that none is left, and " + String.join(" and ", leaving)
                + (leaving.size() == 1 ? " leaves. Until then both" : " leave. Until then all")
                + " datacenters serve requests and every step can be rolled back.";
    }

    private static String others(ClusterMigration all) {
        Set<String> sources =
                all.moves().stream().map(DatacenterMigration::source).collect(Collectors.toSet());
        List<String> others = all.first().presentDatacenters().stream()
                .filter(datacenter -> !sources.contains(datacenter))
                .toList();
        return others.isEmpty() ? "" : " " + String.join(", ", others) + " stays as it is.";
    }
}
