package io.convoy.cassandra.preflight;

import io.convoy.cassandra.model.Keyspace;
import io.convoy.plan.model.Replication;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How k8ssandra-operator replicates Cassandra's and its tools' keyspaces, whatever anybody else says: with three replicas in each datacenter
 * outside of its K8ssandraCluster, however many nodes there are, and with at most three in its own. It drops every datacenter that it was
 * not told of, and puts back what others change. So the plan makes it so before, and repairs it.
 */
public final class OperatorReplication {

    private static final int REPLICAS = 3;

    private OperatorReplication() {}

    /** Whether the operator decides how this keyspace is replicated once the new datacenter is there. */
    public static boolean decides(String keyspace, DatacenterMigration move) {
        return move.isOperated() && Keyspace.isKeptByOperators(keyspace);
    }

    /** Before the operator's own datacenter is there; empty where it does not decide. */
    static Optional<Replication> before(String keyspace, DatacenterMigration move) {
        if (!decides(keyspace, move)) {
            return Optional.empty();
        }
        Map<String, Integer> factors = new TreeMap<>();
        move.presentDatacenters().forEach(datacenter -> factors.put(datacenter, REPLICAS));
        return Optional.of(Replication.perDatacenter(factors));
    }

    /** In the operator's own datacenter. */
    static int replicas(DatacenterMigration move) {
        return Math.min(REPLICAS, move.target().nodeCount());
    }
}
