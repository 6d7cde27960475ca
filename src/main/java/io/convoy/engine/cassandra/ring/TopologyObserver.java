package io.convoy.engine.cassandra.ring;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.model.ClientConnection;
import io.convoy.engine.cassandra.model.KnownTools;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.engine.cassandra.settings.SettingKeys;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.NodeDirectory;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads the {@link Topology} of a running cluster from all nodes in parallel. A node that does not answer leaves gaps
 * in the result; the read fails only if no node answers.
 */
@Singleton
public final class TopologyObserver implements TopologySource {

    static final String UNREACHABLE = "UNREACHABLE";

    private final CassandraConnections connections;

    private final KnownTools tools;

    @Inject
    public TopologyObserver(CassandraConnections connections, KnownTools tools) {
        this.connections = connections;
        this.tools = tools;
    }

    @Override
    public Topology observe(Cluster cluster) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        CqlNode node = clusterConnections.connectToAnyNode();
        ServerSoftwareCheck.requireCassandra(node);
        Ring ring = Ring.of(clusterConnections, node);
        NodeResponses<NodeJmxStatus> jmxStatuses = NodeResponses.queryAll(
                ring.addresses(),
                address -> NodeJmxStatus.read(clusterConnections.storageService(address)),
                connections.executor());
        NodeResponses<NodeSystemViews> systemViews = NodeResponses.queryAll(
                ring.addresses(),
                address -> NodeSystemViews.read(clusterConnections.capabilities(address)),
                connections.executor());
        GossipView gossip = GossipView.readFromFirstReachable(
                List.copyOf(jmxStatuses.results().keySet()), clusterConnections);
        Roles roles = readRoles(node);
        return new Topology(
                ring.clusterName(),
                simpleName(ring.partitioner()),
                simpleName(findConfiguredSnitch(systemViews)),
                ring.peers().stream()
                        .map(peer -> toMember(peer, clusterConnections.directory(), gossip, jmxStatuses, systemViews))
                        .toList(),
                SchemaReader.readKeyspaces(node),
                groupBySchemaVersion(ring, jmxStatuses),
                roles.superusers(),
                listClientConnections(systemViews, roles),
                clusterConnections
                        .sampleClientUsage(jmxStatuses.results().keySet(), connections.executor())
                        .excludingTools(tools),
                sumKeyspaceSizes(systemViews),
                StreamLimits.readLowestLimit(
                        jmxStatuses.results().keySet(), clusterConnections, connections.executor()),
                systemViews.results().values().stream()
                        .anyMatch(nodeViews -> nodeViews.settings().hasValue("stream_entire_sstables", "true")),
                readConfiguration(node, jmxStatuses, systemViews));
    }

    private ClusterConfiguration readConfiguration(
            CqlNode node, NodeResponses<NodeJmxStatus> jmxStatuses, NodeResponses<NodeSystemViews> systemViews) {
        Map<String, EffectiveSettings> settings = new TreeMap<>();
        systemViews.results().forEach((address, nodeViews) -> settings.put(address, nodeViews.settings()));
        return new ClusterConfiguration(
                settings,
                systemViews.failures(),
                jmxStatuses.failures(),
                readRestrictedRoles(node),
                Ring.readTokens(node).values().stream().flatMap(List::stream).collect(Collectors.toSet()),
                !connections.logins().hasOwnPassword());
    }

    private static Map<String, Set<String>> readRestrictedRoles(CqlNode node) {
        try {
            return Roles.readDatacenterLimits(node);
        } catch (NodeRefusedException e) {
            // The current login may not be allowed to read the roles' datacenter restrictions. That is harmless here:
            // the step that grants roles access to the new datacenter reads them again as a superuser.
            return Map.of();
        }
    }

    private static Map<String, ByteSize> sumKeyspaceSizes(NodeResponses<NodeSystemViews> systemViews) {
        Map<String, ByteSize> sizeByKeyspace = new TreeMap<>();
        systemViews.results().values().forEach(node -> node.sizeByKeyspace()
                .forEach((keyspace, size) -> sizeByKeyspace.merge(keyspace, size, ByteSize::plus)));
        return sizeByKeyspace;
    }

    private static RingMember toMember(
            Peer peer,
            NodeDirectory directory,
            GossipView gossip,
            NodeResponses<NodeJmxStatus> jmxStatuses,
            NodeResponses<NodeSystemViews> systemViews) {
        String address = peer.address();
        Optional<NodeJmxStatus> jmxStatus =
                Optional.ofNullable(jmxStatuses.results().get(address));
        Optional<NodeSystemViews> nodeViews =
                Optional.ofNullable(systemViews.results().get(address));
        return new RingMember(
                address,
                peer.hostId(),
                peer.datacenter(),
                peer.rack(),
                peer.version(),
                gossip.liveNodes().contains(address),
                jmxStatus.map(NodeJmxStatus::mode).orElse(UNREACHABLE),
                peer.tokenCount(),
                gossip.loadOf(address),
                jmxStatus.flatMap(NodeJmxStatus::diskFree),
                nodeViews.map(NodeSystemViews::activities).orElse(List.of()),
                nodeViews.map(NodeSystemViews::rebuiltKeyspaces).orElse(List.of()),
                peer.findIn(directory).map(NodeDirectory.Entry::address).orElse(address));
    }

    /**
     * Groups the nodes by the schema version that each reports itself. The versions that nodes gossip about each other
     * lag behind.
     */
    static Map<String, List<String>> groupBySchemaVersion(Ring ring, NodeResponses<NodeJmxStatus> jmxStatuses) {
        Map<String, List<String>> versions = new TreeMap<>();
        for (String address : ring.addresses()) {
            NodeJmxStatus jmxStatus = jmxStatuses.results().get(address);
            String version = jmxStatus == null ? UNREACHABLE : jmxStatus.schemaVersion();
            versions.computeIfAbsent(version, ignored -> new ArrayList<>()).add(address);
        }
        return versions;
    }

    private static List<ClientConnection> listClientConnections(
            NodeResponses<NodeSystemViews> systemViews, Roles roles) {
        List<ClientConnection> clients = new ArrayList<>();
        systemViews.results().forEach((address, node) -> node.clients().stream()
                .map(client -> new ClientConnection(
                        address,
                        client.address(),
                        client.port(),
                        client.username(),
                        client.driver().strip(),
                        client.application(),
                        client.requests(),
                        roles.isSuperuser(client.username())))
                .forEach(clients::add));
        return clients;
    }

    /**
     * Takes the snitch from the nodes' settings. JMX reports only the dynamic snitch, which by default wraps the
     * configured one.
     */
    private static String findConfiguredSnitch(NodeResponses<NodeSystemViews> systemViews) {
        return EffectiveSettings.commonOf(systemViews.results().values().stream()
                        .map(NodeSystemViews::settings)
                        .toList())
                .find(SettingKeys.SNITCH)
                .orElse("unknown");
    }

    private static Roles readRoles(CqlNode node) {
        try {
            return Roles.read(node);
        } catch (NodeRefusedException e) {
            // The node refuses the read if the login is not a superuser or no replica of system_auth is up. No roles
            // are reported then.
            return new Roles(Map.of());
        }
    }

    private static String simpleName(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}
