package io.convoy.engine.cassandra.simulation;

import io.convoy.engine.cassandra.connection.SimulatedConnections;
import io.convoy.engine.cassandra.model.TestClusters;
import java.util.List;
import java.util.Random;

/** Gives tests of other packages a simulated ring without rows. */
public final class SimulatedRings {

    private SimulatedRings() {}

    public static SimulatedConnections connectToSingleNode(String address, String datacenter) {
        SimulatedCluster cluster = new SimulatedCluster(ClusterShape.SMALL, new Random(1));
        cluster.ring.join(address, datacenter, "r1", List.of("0"));
        return new SimulatedConnections(cluster);
    }

    /** Creates the datacenters {@code old} and {@code new} of the reference's size, with the keyspace {@code shop}. */
    public static SimulatedConnections connectToLargeRing(double bytesPerTable) {
        ClusterShape shape = ClusterShape.REFERENCE;
        SimulatedCluster cluster = new SimulatedCluster(shape, new Random(1));
        ServerRing ring = cluster.ring;
        for (int node = 1; node <= 2 * shape.nodes(); node++) {
            ring.join(
                    "127.0.1." + node,
                    node <= shape.nodes() ? "old" : "new",
                    "r" + node % 3,
                    ring.random.longs(shape.tokens()).mapToObj(Long::toString).toList());
        }
        ring.replicate("shop", TestClusters.perDatacenter("old", 3, "new", 3));
        for (int table = 1; table <= shape.tables(); table++) {
            ring.createTable("shop", "table" + table, bytesPerTable, SimulatedCluster.DEFAULT_GC_GRACE);
        }
        return new SimulatedConnections(cluster);
    }
}
