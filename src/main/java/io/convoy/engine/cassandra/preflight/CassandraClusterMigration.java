package io.convoy.engine.cassandra.preflight;

import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.engine.cassandra.ring.Topology;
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
public record CassandraClusterMigration(List<DatacenterMigration> datacenterMigrations) {

    public CassandraClusterMigration {
        datacenterMigrations = List.copyOf(datacenterMigrations);
    }

    /**
     * Creates one migration for each new datacenter in the cluster's target in the inventory.
     *
     * @throws Refusal if the target cannot be reached by adding datacenters, for example because it names none
     */
    public static CassandraClusterMigration of(Cluster cluster, Optional<Topology> observedTopology) {
        return of(cluster, observedTopology, Optional.empty());
    }

    /** Derives the migrations from the inventory alone, for a cluster whose state could not be read. */
    public static CassandraClusterMigration ofUnobserved(Cluster cluster, Optional<String> failureReason) {
        return of(cluster, Optional.empty(), failureReason);
    }

    private static CassandraClusterMigration of(
            Cluster cluster, Optional<Topology> observedTopology, Optional<String> observationFailure) {
        CassandraCluster cassandra = cluster.match(Optional::of, kafka -> Optional.<CassandraCluster>empty())
                .orElseThrow(() -> createRefusal(cluster, "/kind", "it is no Cassandra cluster"));
        List<TargetDatacenter> targetDatacenters =
                cassandra.target().map(target -> target.datacenters()).orElse(List.of());
        if (targetDatacenters.isEmpty()) {
            throw createRefusal(cluster, "/target/datacenters", "its target names no datacenter");
        }
        Set<String> replacedDatacenters = new HashSet<>();
        targetDatacenters.stream()
                .flatMap(datacenter -> datacenter.replaces().stream())
                .filter(datacenter -> !replacedDatacenters.add(datacenter))
                .findFirst()
                .ifPresent(duplicate -> {
                    throw createRefusal(
                            cluster,
                            "/target/datacenters",
                            "two datacenters of its target replace " + duplicate + "; leave 'replaces' out of one");
                });
        return new CassandraClusterMigration(targetDatacenters.stream()
                .map(datacenter -> new DatacenterMigration(
                        cassandra,
                        datacenter,
                        DatacenterMigration.chooseSourceDatacenter(cassandra, datacenter),
                        observedTopology,
                        observationFailure,
                        Optional.empty(),
                        false))
                .toList());
    }

    private static Refusal createRefusal(Cluster cluster, String pointer, String reason) {
        return Refusal.invalid(
                "Cluster " + cluster.name() + " cannot be planned with " + DatacenterMigration.STRATEGY + ": " + reason,
                List.of(Problem.at(pointer, reason)));
    }

    /**
     * Returns the migration to the first new datacenter. Callers use it to read what the migrations to all new
     * datacenters share: the cluster and the current ring.
     */
    public DatacenterMigration firstMigration() {
        return datacenterMigrations.get(0);
    }

    /** Returns the migrations that end with the removal of an old datacenter. */
    public List<DatacenterMigration> replacingMigrations() {
        return datacenterMigrations.stream()
                .filter(DatacenterMigration::replacesSource)
                .toList();
    }

    public boolean hasNewNodes() {
        return datacenterMigrations.stream()
                .anyMatch(migration ->
                        !migration.membersIn(migration.targetName()).isEmpty());
    }

    /** Returns the migrations that accept what an abandoned run has left. */
    public CassandraClusterMigration asFollowUp() {
        return new CassandraClusterMigration(datacenterMigrations.stream()
                .map(DatacenterMigration::asFollowUp)
                .toList());
    }

    /** Returns the migrations that have data to copy, if there are any. */
    public Optional<CassandraClusterMigration> withoutWithdrawnSources() {
        return Optional.of(datacenterMigrations.stream()
                        .filter(migration -> !migration.isSourceWithdrawn())
                        .toList())
                .filter(migrations -> !migrations.isEmpty())
                .map(CassandraClusterMigration::new);
    }
}
