package io.convoy.cassandra.preflight;

import io.convoy.cassandra.model.Keyspace;
import io.convoy.plan.model.Replication;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Models how k8ssandra-operator replicates the system keyspaces and the keyspaces of its tools.
 *
 * <p>The operator sets three replicas in each datacenter outside its K8ssandraCluster, regardless of the node count,
 * and at most three in its own. It removes every datacenter that it is not configured with and reverts changes made by
 * others. The plan therefore applies this replication in advance and repairs the keyspaces.
 */
public final class OperatorReplication {

    private static final int REPLICAS = 3;

    private OperatorReplication() {}

    /** Returns whether k8ssandra-operator controls this keyspace's replication once the new datacenter exists. */
    public static boolean decides(String keyspace, DatacenterMigration move) {
        return move.isOperated() && Keyspace.isKeptByOperators(keyspace);
    }

    /**
     * Returns the replication that k8ssandra-operator enforces for the existing datacenters, before its own is added.
     * The result is empty if it does not manage the keyspace.
     */
    static Optional<Replication> before(String keyspace, DatacenterMigration move) {
        if (!decides(keyspace, move)) {
            return Optional.empty();
        }
        Map<String, Integer> factors = new TreeMap<>();
        move.presentDatacenters().forEach(datacenter -> factors.put(datacenter, REPLICAS));
        return Optional.of(Replication.perDatacenter(factors));
    }

    /** Returns the replication factor that k8ssandra-operator sets in the datacenter that it manages. */
    static int replicas(DatacenterMigration move) {
        return Math.min(REPLICAS, move.target().nodeCount());
    }
}
