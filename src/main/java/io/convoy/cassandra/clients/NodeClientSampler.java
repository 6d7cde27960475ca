package io.convoy.cassandra.clients;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.JmxNode;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.link.NodeViews.RequestKind;
import io.convoy.cassandra.link.RequestMetrics;
import io.convoy.cassandra.model.ClientName;
import io.convoy.cassandra.model.KnownTools;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.Schema;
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

    private final CassandraConnections links;
    private final KnownTools tools;

    NodeClientSampler(CassandraConnections links, KnownTools tools) {
        this.links = links;
        this.tools = tools;
    }

    @Override
    public ClientSample sample(Cluster cluster, String datacenter, Instant now) {
        ClusterConnections link = links.to(cluster);
        Ring ring = Ring.of(link);
        List<String> members = ring.in(datacenter).stream().map(Peer::address).toList();
        NodeAnswers<NodeSample> answers =
                NodeAnswers.ask(members, address -> read(link, address, now), links.threads());
        Set<String> down = new HashSet<>();
        if (!answers.silent().isEmpty()) {
            List<String> others = ring.addresses().stream()
                    .filter(address -> !answers.silent().containsKey(address))
                    .toList();
            GossipView gossip = GossipView.ofAny(others, link);
            answers.silent().keySet().stream()
                    .filter(address -> gossip.isKnown() && !gossip.live().contains(address))
                    .forEach(down::add);
        }
        return new ClientSample(now, answers.given(), answers.silent(), down);
    }

    @Override
    public List<ConnectedClient> listClientsOutside(Cluster cluster, String datacenter) {
        ClusterConnections link = links.to(cluster);
        List<String> others = Ring.of(link).peers().stream()
                .filter(peer -> !peer.datacenter().equals(datacenter))
                .map(Peer::address)
                .toList();
        return NodeAnswers.ask(others, address -> readClients(new NodeViews(link.cql(address))), links.threads())
                .given()
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public Optional<Replication> findReplication(Cluster cluster, String keyspace) {
        return Optional.ofNullable(
                Schema.replications(links.to(cluster).anyCql()).get(keyspace));
    }

    private NodeSample read(ClusterConnections link, String address, Instant now) {
        NodeViews views = new NodeViews(link.cql(address));
        // Connections are read first, so that a client that disconnects meanwhile is either listed or has all its
        // requests in the counters.
        List<ConnectedClient> clients = readClients(views);
        JmxNode jmx = link.jmxNode(address);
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

    private Map<String, Long> readUserTables(NodeViews views, RequestKind kind) {
        Map<String, Long> counts = new TreeMap<>(views.coordinated(kind));
        counts.keySet().removeIf(table -> !tools.isUserKeyspace(table.substring(0, table.indexOf('.'))));
        return counts;
    }

    private List<ConnectedClient> readClients(NodeViews views) {
        Map<String, List<NodeViews.Client>> byName = views.clients().stream()
                .collect(Collectors.groupingBy(
                        client -> ClientName.of(client.username(), client.driver(), client.application()),
                        TreeMap::new,
                        Collectors.toList()));
        return byName.entrySet().stream()
                .map(client -> summarize(client.getKey(), client.getValue()))
                .toList();
    }

    private ConnectedClient summarize(String name, List<NodeViews.Client> connections) {
        NodeViews.Client first = connections.get(0);
        return new ConnectedClient(
                name,
                first.driver().strip(),
                connections.stream()
                        .map(NodeViews.Client::address)
                        .distinct()
                        .sorted()
                        .limit(ConnectedClient.MOST_ADDRESSES)
                        .toList(),
                connections.size(),
                connections.stream().mapToLong(NodeViews.Client::requests).sum(),
                tools.include(first.username(), first.application()));
    }
}
