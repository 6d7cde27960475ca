package io.convoy.engine.cassandra.simulation;

import java.time.Duration;

/** The weekly changes that need an amendment: a replaced node and a new keyspace. */
record ClusterChanges(SimulatedCluster cluster, OrdinaryLife life) {

    private static final Duration REPLACEMENT_TIME = Duration.ofMinutes(40);

    void begin() {

        life.repeat(OrdinaryLife.WEEK, this::replaceNode);
        life.repeat(OrdinaryLife.WEEK, this::createKeyspace);
    }

    /** Another machine takes a dead node's tokens, and is repaired within its datacenter. */
    private void replaceNode() {
        ServerRing ring = cluster.ring;
        Server dead = life.pick(ring.members.stream()
                .filter(server ->
                        ring.replicationOf("data" + cluster.shape.keyspaces()).replicasIn(server.datacenter) > 0)
                .toList());
        life.takeAway("replacement", dead, REPLACEMENT_TIME, () -> {
            cluster.membership.destroy(dead);
            cluster.membership.repairLocally(cluster.membership.replace(dead, cluster.membership.allocateAddress()));
        });
    }

    private void createKeyspace() {
        if (cluster.clients.listUsedDatacenters().size() == cluster.shape.datacenters()) {
            new SchemaFaults(cluster)
                    .createKeyspace(
                            "late" + life.events.merge("new keyspace", 1, Integer::sum),
                            cluster.shape.bytesPerTable() / 10,
                            1);
        }
    }
}
