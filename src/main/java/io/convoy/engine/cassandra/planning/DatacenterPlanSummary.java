package io.convoy.engine.cassandra.planning;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.preflight.CassandraClusterMigration;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the short summary at the top of a plan that adds datacenters. */
final class DatacenterPlanSummary {

    private DatacenterPlanSummary() {}

    static String summarizeMigration(CassandraClusterMigration clusterMigration) {
        String unobservedNotice =
                clusterMigration.firstMigration().observedTopology().isPresent()
                        ? ""
                        : "A sketch from the inventory alone, because Convoy could not observe the cluster. ";
        return unobservedNotice
                + clusterMigration.datacenterMigrations().stream()
                        .map(DatacenterPlanSummary::describeNewDatacenter)
                        .collect(Collectors.joining(" "))
                + describeRetirement(clusterMigration)
                + describeUnchangedDatacenters(clusterMigration);
    }

    static String summarizeRemainingWork(CassandraClusterMigration clusterMigration) {
        return clusterMigration.datacenterMigrations().stream()
                .map(migration -> migration.isSourceWithdrawn()
                        ? "Datacenter " + migration.source() + " has no data left to copy, and leaves."
                        : "Datacenter " + migration.targetName() + " is filled from " + migration.source()
                                + (migration.replacesSource() ? ", which leaves after the cutover." : "."))
                .collect(Collectors.joining(" "));
    }

    private static String describeNewDatacenter(DatacenterMigration migration) {
        String target = migration.targetName();
        int nodeCount = migration.targetNodes().size();
        return "Datacenter " + target + " (" + Plurals.format(nodeCount, "node") + ", "
                + migration.target().provider() + " "
                + migration.target().region() + ") joins cluster "
                + migration.cluster().name() + " beside " + migration.source()
                + " ("
                + Plurals.format(migration.sourceNodes().size(), "node") + "). It gets every keyspace, is filled from "
                + migration.source()
                + " and compared with it.";
    }

    private static String describeRetirement(CassandraClusterMigration clusterMigration) {
        List<String> leavingDatacenters = clusterMigration.replacingMigrations().stream()
                .map(DatacenterMigration::source)
                .toList();
        if (leavingDatacenters.isEmpty()) {
            return " Nothing is removed, and clients continue unchanged.";
        }
        return " Then the clients move, Convoy checks that none is left, and "
                + String.join(" and ", leavingDatacenters)
                + (leavingDatacenters.size() == 1 ? " leaves. Until then both" : " leave. Until then all")
                + " datacenters serve requests and every step can be rolled back.";
    }

    private static String describeUnchangedDatacenters(CassandraClusterMigration clusterMigration) {
        Set<String> sources = clusterMigration.datacenterMigrations().stream()
                .map(DatacenterMigration::source)
                .collect(Collectors.toSet());
        List<String> unchangedDatacenters = clusterMigration.firstMigration().existingDatacenters().stream()
                .filter(datacenter -> !sources.contains(datacenter))
                .toList();
        return unchangedDatacenters.isEmpty() ? "" : " " + String.join(", ", unchangedDatacenters) + " stays as it is.";
    }
}
