package io.convoy.engine.cassandra.simulation;

import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * What a cluster holds before its move.
 *
 * @param isRepaired whether every replica has every row. Otherwise a fifth of the writes and deletions has reached only a
 *     quorum, and a few failed writes are on only one replica.
 * @param replicas the replication factor in each datacenter
 */
record InitialData(int rows, boolean isRepaired, boolean hasTransactions, int replicas) {

    static final InitialData REFERENCE = new InitialData(1_500, false, true);

    InitialData(int rows, boolean isRepaired, boolean hasTransactions) {
        this(rows, isRepaired, hasTransactions, ClusterShape.REPLICAS);
    }

    void load(SimulatedCluster cluster) {
        ServerRing ring = cluster.ring;
        cluster.replicas = replicas;
        cluster.divergence.wasRepaired = isRepaired;
        Replication replication = Replication.perDatacenter(ring.members.stream()
                .map(server -> server.datacenter)
                .distinct()
                .collect(Collectors.toMap(name -> name, any -> replicas)));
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
                        cluster.shape.bytesPerTableIn(keyspace),
                        hasTtl ? Duration.ofHours(1) : SimulatedCluster.DEFAULT_GC_GRACE);
            }
        }
        for (int index = 0; index < rows; index++) {
            SampleRow row = cluster.rows.load(ring.pick(cluster.listUserTables()), countCopies(index));
            if (index % 10 == 3) {
                cluster.rows.load(
                        row, Cell.Kind.TOMBSTONE, Math.max(quorum(), countCopies(index / 10)), new Random(row.token));
            }
        }
    }

    private int countCopies(int index) {
        if (isRepaired) {
            return replicas;
        }
        return index % Math.max(15, rows / 30) == 1 ? 1 : index % 5 == 0 ? quorum() : replicas;
    }

    private int quorum() {
        return replicas / 2 + 1;
    }
}
