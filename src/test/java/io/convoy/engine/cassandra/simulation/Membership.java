package io.convoy.engine.cassandra.simulation;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The ways in which a node leaves the ring, with the data that moves. Each takes effect in one instant. */
final class Membership {

    private final SimulatedCluster cluster;
    private final ServerRing ring;
    private int addresses;

    Membership(SimulatedCluster cluster, ServerRing ring) {
        this.cluster = cluster;
        this.ring = ring;
    }

    String allocateAddress() {
        return "127.0.100." + ++addresses;
    }

    /** Destroys a machine with its data and hints. Its node stays in the ring. */
    void destroy(Server server) {
        cluster.stop(server);
        server.isLost = true;
        ring.machines.remove(server.address);
        cluster.rows.loseDisk(server);
        cluster.hints.lose(hint -> hint.holder().equals(server));
    }

    /** The node streams its own data to the replicas that take over. */
    void decommission(Server server) {
        Map<SampleRow, List<Server>> before = listReplicasOfRowsOn(server);
        ring.leave(server);
        before.forEach((row, replicas) -> fillNewReplicas(row, replicas, server));
        ring.members.stream()
                .filter(other -> ring.canReach(server, other))
                .findFirst()
                .ifPresent(heir -> cluster.hints.transfer(server, heir));
    }

    /** Runs {@code removenode}. */
    void remove(Server dead) {
        Map<SampleRow, List<Server>> before = listReplicasOfRowsOn(dead);
        ring.leave(dead);
        refill(dead, before);
    }

    /** Starts a machine with {@code replace_address_first_boot}. At the dead node's address, it also takes its host id. */
    Server replace(Server dead, String address) {
        Map<SampleRow, List<Server>> before = listReplicasOfRowsOn(dead);
        ring.leave(dead);
        Server successor = ring.join(new Server(
                address.equals(dead.address) ? dead.hostId : ring.createId(),
                address,
                dead.datacenter,
                dead.rack,
                dead.tokens));
        successor.settings.putAll(dead.settings);
        successor.seeds = dead.seeds;
        successor.wasSnapshotted = dead.wasSnapshotted;
        successor.forgetMemory();
        refill(dead, before);
        cluster.clients.reconnect();
        cluster.hints.scheduleDelivery();
        return successor;
    }

    /** Repairs a node's ranges within its datacenter, if their replicas are up. */
    void repairLocally(Server server) {
        for (SampleRow row : listReplicasOfRowsOn(server).keySet()) {
            List<Server> replicas = ring.listReplicas(row, server.datacenter);
            if (ring.areConnected(replicas)) {
                cluster.rows.repair(row, replicas);
            }
        }
    }

    /** Each new replica streams from only the nearest live one, which may lack a write that a quorum had. */
    private void refill(Server dead, Map<SampleRow, List<Server>> before) {
        cluster.hints.lose(hint ->
                hint.holder().equals(dead) || ring.findMember(hint.target()).isEmpty());
        before.forEach((row, replicas) -> {
            replicas.stream()
                    .filter(replica -> replica.isUp)
                    .min(Comparator.comparing(replica -> !replica.datacenter.equals(dead.datacenter)))
                    .ifPresent(source -> fillNewReplicas(row, replicas, source));
            if (dead.isLost) {
                cluster.rows.markDamaged(row);
            }
        });
    }

    private void fillNewReplicas(SampleRow row, List<Server> earlier, Server source) {
        ring.listReplicas(row.table.keyspace(), row.token).stream()
                .filter(replica -> !earlier.contains(replica) && replica.isUp)
                .forEach(replica -> cluster.rows.store(row, replica, row.readOn(source)));
    }

    private Map<SampleRow, List<Server>> listReplicasOfRowsOn(Server server) {
        Map<SampleRow, List<Server>> replicas = new LinkedHashMap<>();
        cluster.rows.listAll().forEach(row -> replicas.put(row, ring.listReplicas(row.table.keyspace(), row.token)));
        replicas.values().removeIf(servers -> !servers.contains(server));
        return replicas;
    }
}
