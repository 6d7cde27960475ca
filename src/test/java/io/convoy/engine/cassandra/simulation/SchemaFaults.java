package io.convoy.engine.cassandra.simulation;

import io.convoy.engine.cassandra.simulation.ServerRing.Table;
import io.convoy.migration.plan.model.Replication;
import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Fault;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a cluster's owners do to its schema without asking Convoy, as far as the nodes allow it. */
record SchemaFaults(SimulatedCluster cluster) {

    /** Counts from the newest keyspace's last table. */
    private static final Choice TABLE = Choice.of("table", 1, 1, 2, 3);

    private static final Choice ROLE = Choice.of("as", "superuser", "superuser", "application");
    private static final String LATE = "late";
    private static final int ROWS = 30;

    List<Fault> list() {
        return List.of(
                Fault.of("truncate", onTable(this::truncate), TABLE, ROLE),
                Fault.of("recreate-table", onTable(this::recreate), TABLE, ROLE),
                Fault.of("create-keyspace", chosen -> createKeyspace(LATE, cluster.shape.bytesPerTable(), 2))
                        .leadingTo(List.of(
                                "rebuild-new1#2",
                                "rebuild-new1#2",
                                "rebuild-new1#2",
                                "rebuild-new1#2",
                                "verify-new1#2",
                                "withdraw-" + LATE)),
                Fault.of("drop-keyspace", onTable(table -> dropKeyspace(table.keyspace())), TABLE, ROLE));
    }

    /** Guardrails bind only the coordinator, and no superuser. */
    private Consumer<Chosen> onTable(Consumer<Table> change) {
        return chosen -> {
            List<Table> tables = cluster.listUserTables();
            if (cluster.ring.members.stream()
                    .anyMatch(server -> server.isUp
                            && (chosen.is(ROLE, "superuser") || (server.hasClients() && !server.refusesDrops())))) {
                change.accept(tables.get(Math.floorMod(-chosen.number(TABLE), tables.size())));
            }
        };
    }

    /** A truncation needs every node. */
    private void truncate(Table table) {
        if (cluster.ring.areConnected(cluster.ring.members)) {
            cluster.truncate(table);
        }
    }

    private void recreate(Table table) {
        cluster.dropTable(table);
        cluster.ring.createTable(table.keyspace(), table.name(), table.bytes(), table.gcGrace());
        cluster.clients.writeBurst(cluster.ring.members, false);
    }

    /** The first keyspace stays, because the job that drops tables uses it. */
    private void dropKeyspace(String keyspace) {
        if (!keyspace.equals("data1")) {
            List.copyOf(cluster.ring.listTables(keyspace)).forEach(cluster::dropTable);
            cluster.ring.dropKeyspace(keyspace);
        }
    }

    /**
     * Its owners replicate it to the datacenters that their clients use, and to the old ones that still receive writes. Convoy
     * refuses to amend a keyspace that a rollback would lose.
     */
    void createKeyspace(String name, double bytesPerTable, int tables) {
        ServerRing ring = cluster.ring;
        if (ring.keyspaces.containsKey(name)) {
            return;
        }
        Stream<String> old = ring.replicationOf("data1").factors().keySet().stream()
                .filter(datacenter -> datacenter.startsWith("old"));
        ring.replicate(
                name,
                Replication.perDatacenter(Stream.concat(
                                cluster.clients.listApplications().stream().map(application -> application.datacenter),
                                old)
                        .distinct()
                        .collect(Collectors.toMap(datacenter -> datacenter, any -> cluster.replicas))));
        for (int number = 1; number <= tables; number++) {
            Table table = ring.createTable(name, "table" + number, bytesPerTable, SimulatedCluster.DEFAULT_GC_GRACE);
            IntStream.range(0, ROWS).forEach(row -> cluster.clients.write(table, ring.members, false));
        }
    }
}
