package io.convoy.cassandra.preflight;

import io.convoy.cassandra.model.CassandraVersion;
import io.convoy.cassandra.model.Member;
import io.convoy.cassandra.ring.Topology;
import io.convoy.inventory.model.Provisioning;
import io.convoy.plan.model.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the old and new nodes can form one cluster: their snitch, partitioner, cluster name and Cassandra version
 * must be compatible.
 */
final class SoftwareChecks {

    static final List<PreflightCheck> ALL = List.of(
            SnitchChecks.SOURCE,
            SoftwareChecks::partitioner,
            SoftwareChecks::labelsDiffer,
            SoftwareChecks::versionsDiffer);

    private static final String MURMUR3 = "Murmur3Partitioner";

    private SoftwareChecks() {}

    private static Stream<Finding> partitioner(DatacenterMigration move, Topology topology) {
        if (topology.partitioner().equals(MURMUR3)) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.blocker(
                "partitioner",
                "The cluster uses " + topology.partitioner() + "; Convoy copies ranges of " + MURMUR3 + " only.",
                "A partitioner cannot be changed in place. Move the data to a new cluster with dual writes."));
    }

    /**
     * Compares the inventory's optional {@code cluster_name} and {@code partitioner} labels with the running cluster.
     */
    private static Stream<Finding> labelsDiffer(DatacenterMigration move, Topology topology) {
        Map<String, String> actual =
                Map.of("cluster_name", topology.clusterName(), "partitioner", topology.partitioner());
        return move.cluster().labels().entrySet().stream()
                .filter(label -> actual.containsKey(label.getKey()))
                .filter(label -> !label.getValue().equals(actual.get(label.getKey())))
                .map(label -> PreflightCheck.blocker(
                        label.getKey(),
                        "The inventory's label says '" + label.getValue() + "', the running cluster '"
                                + actual.get(label.getKey()) + "'.",
                        "Check that access.contactPoints name the right cluster, then correct the label. Nodes with a"
                                + " different cluster name cannot join."));
    }

    private static Stream<Finding> versionsDiffer(DatacenterMigration move, Topology topology) {
        Optional<String> chosen = Provisioning.of(move.cluster()).version();
        List<String> versions = move.members()
                .filter(member -> !(move.newDatacenters().contains(member.datacenter())
                        && chosen.equals(Optional.of(member.version()))))
                .map(Member::version)
                .distinct()
                .sorted()
                .toList();
        if (versions.size() > 1) {
            return Stream.of(PreflightCheck.blocker(
                    "version",
                    "The nodes run " + String.join(", ", versions) + ".",
                    "Finish the upgrade first: nodes of different versions do not stream to each other."));
        }
        return versions.stream()
                .filter(version -> !version.equals(move.cluster().version()))
                .map(version -> PreflightCheck.warning(
                        "version",
                        "The cluster runs " + version + ", the inventory says "
                                + move.cluster().version() + ".",
                        "Correct the inventory; the new nodes get "
                                + chosen.map(later -> later + ".")
                                        .orElse(version + ", because old and new must be the same.")));
    }

    /**
     * Blocks Cassandra versions that Convoy does not support. This check runs first, because other findings do not
     * matter for such a cluster.
     */
    static Stream<Finding> versionUnknown(DatacenterMigration move, Topology topology) {
        return move.members()
                .map(Member::version)
                .distinct()
                .sorted()
                .flatMap(version -> CassandraVersion.objection(version).stream()
                        .map(objection -> PreflightCheck.blocker(
                                "version",
                                objection,
                                CassandraVersion.parse(version).isBefore(4, 1)
                                        ? "Upgrade the cluster to 4.1 or later, then plan again."
                                        : "Move it before its upgrade, with 4.1 or 5.0.")));
    }
}
