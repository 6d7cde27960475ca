package io.convoy.engine.cassandra.simulation;

import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Fault;
import java.util.List;

/** What makes rows differ or unreadable while every machine is up. */
record ComparisonFaults(SimulatedCluster cluster) {

    private static final Choice PARTITIONS = Choice.of("partitions", 1, 2, 4);
    private static final Choice TOMBSTONES = Choice.of("each", 110_000, 60_000);
    private static final Choice COPIED = Choice.of("copied", "no", "yes");
    private static final Choice REPAIRS = Choice.of("repairs", "succeed", "fail");

    List<Fault> list() {
        return List.of(
                Fault.of("tombstones", this::addTombstones, PARTITIONS, TOMBSTONES, REPAIRS, COPIED),
                Fault.of("drop-counter-updates", chosen -> dropCounterUpdates()),
                Fault.of("disable-binary", chosen -> cluster.ring
                        .listMembers("old1")
                        .forEach(server -> server.attributes.put(Server.NATIVE_TRANSPORT, false))));
    }

    /** Adds neighbouring partitions whose live row only a quorum of the old replicas has. */
    private void addTombstones(Chosen chosen) {
        for (int number = 1; number <= chosen.number(PARTITIONS); number++) {
            SampleRow row = cluster.rows.findOrAdd(cluster.listUserTables().get(0), 1_000L * number);
            row.tombstones = chosen.number(TOMBSTONES);
            row.failsRepairs = chosen.is(REPAIRS, "fail");
            Cell cell = cluster.rows.createCell(Cell.Kind.VALUE);
            cluster.ring.listReplicas(row, "old1").stream()
                    .skip(1)
                    .forEach(replica -> cluster.rows.store(row, replica, cell));
            if (chosen.is(COPIED, "yes")) {
                cluster.ring.listReplicas(row, "new1").forEach(replica -> cluster.rows.store(row, replica, cell));
            }
            // The operator will waive a row that cannot be repaired, which the invariants would not excuse.
            row.acknowledged = row.failsRepairs ? Cell.NONE : cell;
        }
    }

    /** The updates reach only the clients' datacenter. A counter is modelled as one leader's shard, of which the newest wins. */
    private void dropCounterUpdates() {
        ServerRing.Table table = cluster.ring.createTable("data1", "tallies", 0, SimulatedCluster.DEFAULT_GC_GRACE);
        Server leader = cluster.ring.members.stream()
                .filter(Server::hasClients)
                .findFirst()
                .orElseThrow();
        for (int count = 0; count < 4; count++) {
            cluster.clients.write(cluster.rows.load(table, cluster.replicas), Cell.Kind.VALUE, leader, true);
        }
    }
}
