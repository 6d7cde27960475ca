package io.convoy.cassandra.ring;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.model.ClientConnection;
import io.convoy.cassandra.model.ClientHabits;
import io.convoy.cassandra.model.Keyspace;
import io.convoy.cassandra.model.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A running Cassandra cluster as Convoy sees it at one moment: everything that planning and preflight judge by.
 *
 * @param clusterName Cassandra's own {@code cluster_name}
 * @param partitioner its simple class name
 * @param snitch the configured {@code endpoint_snitch}, never the dynamic one that wraps it; its simple class name
 * @param schemaVersions addresses by the schema version that they hold; unreachable nodes under {@code UNREACHABLE}
 * @param superusers roles with SUPERUSER that can log in
 * @param clients who is connected, node by node
 * @param habits at which consistency levels they work
 * @param data of each keyspace on all nodes that answered
 * @param streamLimit how many bytes a node may send to another datacenter in a second, where that is limited
 * @param wholeFiles whether some node copies files as they are, without looking into them
 */
public record Topology(
        String clusterName,
        String partitioner,
        String snitch,
        List<Member> members,
        List<Keyspace> keyspaces,
        Map<String, List<String>> schemaVersions,
        List<String> superusers,
        List<ClientConnection> clients,
        ClientHabits habits,
        Map<String, ByteSize> data,
        Optional<ByteSize> streamLimit,
        boolean wholeFiles,
        ClusterConfiguration configuration) {

    public Topology(
            String clusterName,
            String partitioner,
            String snitch,
            List<Member> members,
            List<Keyspace> keyspaces,
            Map<String, List<String>> schemaVersions,
            List<String> superusers,
            List<ClientConnection> clients,
            ClientHabits habits) {
        this(
                clusterName,
                partitioner,
                snitch,
                members,
                keyspaces,
                schemaVersions,
                superusers,
                clients,
                habits,
                Map.of(),
                Optional.empty(),
                false,
                ClusterConfiguration.UNKNOWN);
    }

    public Topology {
        data = Map.copyOf(data);
        members = List.copyOf(members);
        keyspaces = List.copyOf(keyspaces);
        schemaVersions = java.util.Collections.unmodifiableMap(new TreeMap<>(schemaVersions));
        superusers = List.copyOf(superusers);
        clients = List.copyOf(clients);
    }

    /** The same cluster with other members and keyspaces. */
    public Topology changed(List<Member> others, List<Keyspace> replicated) {
        return new Topology(
                clusterName,
                partitioner,
                snitch,
                others,
                replicated,
                schemaVersions,
                superusers,
                clients,
                habits,
                data,
                streamLimit,
                wholeFiles,
                configuration);
    }

    public List<Member> in(String datacenter) {
        return members.stream()
                .filter(member -> member.datacenter().equals(datacenter))
                .toList();
    }
}
