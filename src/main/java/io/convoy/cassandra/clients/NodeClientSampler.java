package io.convoy.cassandra.clients;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClientRow;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.JmxNode;
import io.convoy.cassandra.link.NodeCapabilities;
import io.convoy.cassandra.link.NodeResponses;
import io.convoy.cassandra.link.RequestKind;
import io.convoy.cassandra.link.RequestMetrics;
import io.convoy.cassandra.model.ClientName;
import io.convoy.cassandra.model.KnownTools;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.SchemaReader;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.Replication;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Samples clients by reading each node's virtual tables and JMX counters. */
@Singleton
final class NodeClientSampler implements ClientSampler {

    private final CassandraConnections connections;
    private final KnownTools tools;

    NodeClientSampler(CassandraConnections connections, KnownTools tools) {
        this.connections = connections;
        this.tools = tools;
    }

    @Override
    public ClientSample sampleDatacenter(Cluster cluster, String datacenter, Instant now) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        Ring ring = Ring.of(clusterConnections);
        List<String> addresses =
                ring.peersIn(datacenter).stream().map(Peer::address).toList();
        NodeResponses<NodeSample> responses = NodeResponses.queryAll(
                addresses, address -> sampleNode(clusterConnections, address, now), connections.executor());
        Set<String> downNodes = new HashSet<>();
        if (!responses.failures().isEmpty()) {
            List<String> otherAddresses = ring.addresses().stream()
                    .filter(address -> !responses.failures().containsKey(address))
                    .toList();
            GossipView gossip = GossipView.readFromFirstReachable(otherAddresses, clusterConnections);
            responses.failures().keySet().stream()
                    .filter(address -> gossip.isKnown() && !gossip.liveNodes().contains(address))
                    .forEach(downNodes::add);
        }
        return new ClientSample(now, responses.results(), responses.failures(), downNodes);
    }

    @Override
    public List<ConnectedClient> listClientsOutside(Cluster cluster, String datacenter) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        List<String> otherAddresses = Ring.of(clusterConnections).peers().stream()
                .filter(peer -> !peer.datacenter().equals(datacenter))
                .map(Peer::address)
                .toList();
        return NodeResponses.queryAll(
                        otherAddresses,
                        address -> readClients(clusterConnections.capabilities(address)),
                        connections.executor())
                .results()
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public Optional<Replication> findReplication(Cluster cluster, String keyspace) {
        return Optional.ofNullable(
                SchemaReader.readReplications(connections.forCluster(cluster).connectToAnyNode())
                        .get(keyspace));
    }

    private NodeSample sampleNode(ClusterConnections clusterConnections, String address, Instant now) {
        NodeCapabilities views = clusterConnections.capabilities(address);
        // Connections are read first, so that a client that disconnects meanwhile is either listed or has all its
        // requests in the counters.
        List<ConnectedClient> clients = readClients(views);
        JmxNode jmx = clusterConnections.jmxNode(address);
        Map<String, Long> prepares = new TreeMap<>(RequestMetrics.readPrepares(jmx));
        prepares.keySet().removeIf(keyspace -> !tools.isUserKeyspace(keyspace));
        Map<String, Long> reads = readUserTables(views, RequestKind.READ);
        return new NodeSample(
                now,
                RequestMetrics.readStartMillis(jmx),
                reads,
                readUserTables(views, RequestKind.SCAN),
                readUserTables(views, RequestKind.WRITE),
                RequestMetrics.readConditionalWrites(jmx),
                prepares,
                clients);
    }

    private Map<String, Long> readUserTables(NodeCapabilities views, RequestKind kind) {
        Map<String, Long> counts = new TreeMap<>(views.readCoordinatedRequests(kind));
        counts.keySet().removeIf(table -> !tools.isUserKeyspace(table.substring(0, table.indexOf('.'))));
        return counts;
    }

    private List<ConnectedClient> readClients(NodeCapabilities views) {
        Map<String, List<ClientRow>> byName = views.readClients().stream()
                .collect(Collectors.groupingBy(
                        client -> ClientName.of(client.username(), client.driver(), client.application()),
                        TreeMap::new,
                        Collectors.toList()));
        return byName.entrySet().stream()
                .map(client -> summarizeConnections(client.getKey(), client.getValue()))
                .toList();
    }

    private ConnectedClient summarizeConnections(String name, List<ClientRow> clientConnections) {
        ClientRow first = clientConnections.get(0);
        return new ConnectedClient(
                name,
                first.driver().strip(),
                clientConnections.stream()
                        .map(ClientRow::address)
                        .distinct()
                        .sorted()
                        .limit(ConnectedClient.MAX_ADDRESSES)
                        .toList(),
                clientConnections.size(),
                clientConnections.stream().mapToLong(ClientRow::requests).sum(),
                tools.isTool(first.username(), first.application()));
    }
}
