package io.convoy.engine.cassandra.ring;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.model.ClientConnection;
import io.convoy.engine.cassandra.model.ClientConsistencyUsage;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.RingMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A snapshot of a running Cassandra cluster, with everything that planning and the preflight checks need.
 *
 * @param clusterName Cassandra's {@code cluster_name}
 * @param partitioner the partitioner's simple class name
 * @param snitch the simple class name of the configured {@code endpoint_snitch}, never of the dynamic snitch that wraps
 *     it
 * @param schemaVersions the node addresses for each schema version; unreachable nodes are listed under {@code
 *     UNREACHABLE}
 * @param superusers the superuser roles that can log in
 * @param clients the client connections of all nodes
 * @param clientUsage the consistency levels and transactions that the clients use
 * @param sizeByKeyspace the size of each keyspace, summed over the nodes that answered
 * @param streamLimit the bytes per second that a node may stream to another datacenter, if there is a limit
 * @param streamsEntireSstables whether any node streams whole SSTables without parsing them
 */
public record Topology(
        String clusterName,
        String partitioner,
        String snitch,
        List<RingMember> members,
        List<Keyspace> keyspaces,
        Map<String, List<String>> schemaVersions,
        List<String> superusers,
        List<ClientConnection> clients,
        ClientConsistencyUsage clientUsage,
        Map<String, ByteSize> sizeByKeyspace,
        Optional<ByteSize> streamLimit,
        boolean streamsEntireSstables,
        ClusterConfiguration configuration) {

    public Topology {
        sizeByKeyspace = Map.copyOf(sizeByKeyspace);
        members = List.copyOf(members);
        keyspaces = List.copyOf(keyspaces);
        schemaVersions = java.util.Collections.unmodifiableMap(new TreeMap<>(schemaVersions));
        superusers = List.copyOf(superusers);
        clients = List.copyOf(clients);
    }

    /** Returns a copy of this topology with other members and keyspaces. */
    public Topology withMembersAndKeyspaces(List<RingMember> newMembers, List<Keyspace> newKeyspaces) {
        return new Topology(
                clusterName,
                partitioner,
                snitch,
                newMembers,
                newKeyspaces,
                schemaVersions,
                superusers,
                clients,
                clientUsage,
                sizeByKeyspace,
                streamLimit,
                streamsEntireSstables,
                configuration);
    }
}
