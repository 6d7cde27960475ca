package io.convoy.engine.cassandra.simulation;

import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * What a cluster holds before its move.
 *
 * @param isRepaired whether every replica has every row. Otherwise a fifth of the writes and deletions has missed one
 *     replica, and a few failed writes are on only one.
 */
record InitialData(int rows, boolean isRepaired, boolean hasTransactions) {

    static final InitialData REFERENCE = new InitialData(1_500, false, true);

    void load(SimulatedCluster cluster) {
        ServerRing ring = cluster.ring;
        Replication replication = Replication.perDatacenter(ring.members.stream()
                .map(server -> server.datacenter)
                .distinct()
                .collect(Collectors.toMap(name -> name, any -> ClusterShape.REPLICAS)));
        for (String keyspace : List.of("system_auth", "system_distributed", "system_traces")) {
            ring.replicate(keyspace, replication);
            ring.createTable(keyspace, "entries", 0, SimulatedCluster.DEFAULT_GC_GRACE);
        }
        for (int keyspace = 1; keyspace <= cluster.shape.keyspaces(); keyspace++) {
            ring.replicate("data" + keyspace, replication);
            for (int table = 1; table <= cluster.shape.tables(); table++) {
                boolean hasTtl = keyspace == 1 && table == 3;
                boolean hasLocks = hasTransactions && keyspace == 1 && table == 2;
                ring.createTable(
                        "data" + keyspace,
                        hasTtl ? "sessions" : hasLocks ? "locks" : "table" + table,
                        cluster.shape.bytesPerTable(),
                        hasTtl ? Duration.ofHours(1) : SimulatedCluster.DEFAULT_GC_GRACE);
            }
        }
        for (int index = 0; index < rows; index++) {
            SampleRow row = cluster.rows.load(ring.pick(cluster.listUserTables()), countCopies(index));
            if (index % 10 == 3) {
                cluster.rows.load(
                        row, Cell.Kind.TOMBSTONE, Math.max(2, countCopies(index / 10)), new Random(row.token));
            }
        }
    }

    private int countCopies(int index) {
        if (isRepaired) {
            return ClusterShape.REPLICAS;
        }
        return index % 50 == 1 ? 1 : index % 5 == 0 ? 2 : 3;
    }
}
