package io.convoy.program.selection;

import io.convoy.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import java.time.Duration;
import java.util.Map;

/**
 * The properties of a cluster that selectors, limits and admission use.
 *
 * @param nodes the number of new nodes, or the current node count if the target adds none
 * @param dataBytes the data size including all replicas, or 0 if unknown
 * @param expected the expected duration of the migration
 */
public record Subject(ClusterName name, Traits traits, int nodes, long dataBytes, Duration expected) {

    public static Subject of(Cluster cluster, DurationModel pace) {
        int made = cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(MigrationTarget.TargetDatacenter::datacenter)
                .mapToInt(io.convoy.inventory.model.Datacenter::nodeCount)
                .sum();
        int nodes = made == 0 ? cluster.nodeCount() : made;
        long bytes = cluster.dataSize().map(io.convoy.base.ByteSize::bytes).orElse(0L);
        return new Subject(cluster.name(), Traits.of(cluster), nodes, bytes, pace.expected(nodes, bytes));
    }

    /** Returns whether the inventory has a readable entry for the cluster. */
    public boolean isImported() {
        return !traits.in(Dimension.KIND).isEmpty();
    }

    /** Creates a placeholder for a cluster that the program names but the inventory lacks. */
    public static Subject unknown(ClusterName name) {
        return new Subject(name, new Traits(Map.of(Dimension.FLEET, java.util.Set.of("fleet"))), 0, 0, Duration.ZERO);
    }
}
