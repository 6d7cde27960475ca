package io.convoy.cassandra.preflight;

import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.cassandra.ring.Topology;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All datacenter migrations of one Cassandra change plan. The new datacenters join and are then rebuilt one at a time,
 * in the order of the inventory's target. The datacenters that they replace are removed together.
 *
 * @param datacenterMigrations one migration for each new datacenter, each based on the current ring; never empty
 */
public record ClusterMigration(List<DatacenterMigration> moves) {

    public ClusterMigration {
        moves = List.copyOf(moves);
    }

    /**
     * Derives the migrations from the cluster's target in the inventory.
     *
     * @throws Refusal if this strategy cannot reach the target
     */
    public static ClusterMigration of(Cluster cluster, Optional<Topology> observed) {
        return of(cluster, observed, Optional.empty());
    }

    /** Derives the migrations from the inventory alone, for a cluster whose state could not be read. */
    public static ClusterMigration unobserved(Cluster cluster, Optional<String> why) {
        return of(cluster, Optional.empty(), why);
    }

    private static ClusterMigration of(Cluster cluster, Optional<Topology> observed, Optional<String> unseen) {
        CassandraCluster cassandra = cluster.match(Optional::of, kafka -> Optional.<CassandraCluster>empty())
                .orElseThrow(() -> refusal(cluster, "/kind", "it is no Cassandra cluster"));
        List<TargetDatacenter> planned =
                cassandra.target().map(target -> target.datacenters()).orElse(List.of());
        if (planned.isEmpty()) {
            throw refusal(cluster, "/target/datacenters", "its target names no datacenter");
        }
        Set<String> replaced = new HashSet<>();
        planned.stream()
                .flatMap(datacenter -> datacenter.replaces().stream())
                .filter(datacenter -> !replaced.add(datacenter))
                .findFirst()
                .ifPresent(twice -> {
                    throw refusal(
                            cluster,
                            "/target/datacenters",
                            "two datacenters of its target replace " + twice + "; leave 'replaces' out of one");
                });
        return new ClusterMigration(planned.stream()
                .map(datacenter -> new DatacenterMigration(
                        cassandra,
                        datacenter,
                        DatacenterMigration.source(cassandra, datacenter),
                        observed,
                        unseen,
                        Optional.empty()))
                .toList());
    }

    private static Refusal refusal(Cluster cluster, String pointer, String because) {
        return Refusal.invalid(
                "Cluster " + cluster.name() + " cannot be planned with " + DatacenterMigration.STRATEGY + ": "
                        + because,
                List.of(Problem.at(pointer, because)));
    }

    /** Returns the first migration. Callers use it for what all migrations share: the cluster and the current ring. */
    public DatacenterMigration first() {
        return moves.get(0);
    }

    /** Returns the migrations that end with the removal of an old datacenter. */
    public List<DatacenterMigration> replacing() {
        return moves.stream().filter(DatacenterMigration::replaces).toList();
    }
}
