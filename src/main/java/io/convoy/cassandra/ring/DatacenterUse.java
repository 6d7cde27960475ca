package io.convoy.cassandra.ring;

import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.model.Keyspace;
import io.convoy.inventory.model.Cluster;
import java.util.List;
import java.util.stream.Collectors;

/** Whether keyspaces still need a datacenter. */
public final class DatacenterUse {

    private DatacenterUse() {}

    /** The keyspaces that are replicated to it, but for those that go last; empty when there is none. */
    public static String needed(Cluster cluster, String datacenter, CqlNode node) {
        return needed(Schema.keyspaces(node), datacenter, cluster.movesToKubernetes());
    }

    static String needed(List<Keyspace> keyspaces, String datacenter, boolean isOperated) {
        return keyspaces.stream()
                .filter(keyspace -> !goesLast(keyspace, isOperated))
                .filter(keyspace -> keyspace.replication().in(datacenter) > 0)
                .map(keyspace -> keyspace.name() + " " + keyspace.replication())
                .collect(Collectors.joining(", "));
    }

    /** Cassandra keeps system_auth in a datacenter as long as that has active nodes, and k8ssandra-operator some more. Others have copies. */
    private static boolean goesLast(Keyspace keyspace, boolean isOperated) {
        boolean isKept = isOperated
                ? Keyspace.isKeptByOperators(keyspace.name())
                : keyspace.name().equals(Keyspace.SYSTEM_AUTH);
        return isKept && keyspace.replication().factors().size() > 1;
    }
}
