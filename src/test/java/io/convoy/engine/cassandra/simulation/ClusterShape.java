package io.convoy.engine.cassandra.simulation;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.SecretReference;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.CountedNodes;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.Owner;
import io.convoy.inventory.model.Ownership;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The size and the load of a simulated cluster. Every datacenter is replaced by one of the same size.
 *
 * @param nodes the nodes in each datacenter, in three racks
 * @param tables the tables in each keyspace
 * @param writesPerSecond the writes of all clients together
 * @param hasCoarseClock whether operations end on a coarser clock, which saves polls
 * @param firstKeyspaceShare the fraction of the data in the first keyspace; the others have equal parts of the rest
 */
record ClusterShape(
        int datacenters,
        int nodes,
        int tokens,
        long bytesPerNode,
        int keyspaces,
        int tables,
        int writesPerSecond,
        boolean hasCoarseClock,
        double firstKeyspaceShare) {

    static final int REPLICAS = 3;
    static final Duration ROUND_TRIP = Duration.ofMillis(70);

    static final ClusterShape REFERENCE = new ClusterShape(2, 30, 256, 2_000_000_000_000L, 20, 40, 100_000, true);

    /** Its nodes are as full as the reference's, so each phase takes about as many nights, at a fraction of the processor time. */
    static final ClusterShape REDUCED_REFERENCE = new ClusterShape(1, 15, 16, 2_000_000_000_000L, 2, 20, 25_000, true);

    static final ClusterShape DOMINATED_REFERENCE = REFERENCE.withFirstKeyspaceShare(0.9);

    static final ClusterShape TINY = new ClusterShape(1, 6, 4, 200_000_000_000L, 1, 10, 200, false);
    static final ClusterShape SMALL = new ClusterShape(1, 6, 16, 800_000_000_000L, 4, 10, 2_000, false);

    ClusterShape(
            int datacenters,
            int nodes,
            int tokens,
            long bytesPerNode,
            int keyspaces,
            int tables,
            int writesPerSecond,
            boolean hasCoarseClock) {
        this(
                datacenters,
                nodes,
                tokens,
                bytesPerNode,
                keyspaces,
                tables,
                writesPerSecond,
                hasCoarseClock,
                1.0 / keyspaces);
    }

    ClusterShape withFirstKeyspaceShare(double share) {
        return new ClusterShape(
                datacenters, nodes, tokens, bytesPerNode, keyspaces, tables, writesPerSecond, hasCoarseClock, share);
    }

    /** Returns the size of one copy of a table in the keyspace with this one-based number. */
    double bytesPerTableIn(int keyspace) {
        double share = keyspace == 1 ? firstKeyspaceShare : (1 - firstKeyspaceShare) / (keyspaces - 1);
        return bytesPerTable() * (share * keyspaces);
    }

    /** Returns the mean size of one copy of a table. */
    double bytesPerTable() {
        return (double) bytesPerNode * nodes / REPLICAS / keyspaces / tables;
    }

    /** Returns the inventory's entry. Its addresses are never dialled, and the new nodes have none, like pods. */
    Cluster toCluster() {
        CountedNodes pods = new CountedNodes(Stream.of("r1", "r2", "r3")
                .map(rack -> new CountedNodes.Group(rack, nodes / 3, Optional.empty()))
                .toList());
        return new CassandraCluster(
                new ClusterProfile(
                        new ClusterName("orders"),
                        "5.0.9",
                        new Ownership(Environment.PRODUCTION, "gold", Owner.UNKNOWN, Map.of()),
                        Optional.empty()),
                IntStream.rangeClosed(1, datacenters)
                        .mapToObj(number -> TestClusters.target("old" + number, number, nodes, Optional.empty())
                                .datacenter())
                        .toList(),
                Optional.of(new Access(
                        List.of(new Endpoint("127.0.1.1", 9042)),
                        Optional.of(new SecretReference("env:OPERATOR")),
                        Optional.empty())),
                Optional.of(new MigrationTarget(
                        DatacenterMigration.STRATEGY,
                        IntStream.rangeClosed(1, datacenters)
                                .mapToObj(number -> new MigrationTarget.TargetDatacenter(
                                        new Datacenter("new" + number, "lab", "local", pods),
                                        Optional.of("old" + number)))
                                .toList(),
                        Optional.of(MigrationTarget.Cutover.GATE))));
    }
}
