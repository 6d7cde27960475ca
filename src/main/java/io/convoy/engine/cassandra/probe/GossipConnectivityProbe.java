package io.convoy.engine.cassandra.probe;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.network.Connectivity;
import io.convoy.migration.network.Connectivity.BrokenLink;
import io.convoy.migration.network.Connectivity.Host;
import io.convoy.migration.network.Connectivity.Server;
import io.convoy.migration.network.ConnectivityProbe;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.NetworkFlow;
import io.convoy.migration.provision.PortProbe.PortState;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Asks every Cassandra node over JMX which nodes it sees up. It does not read the ring, which takes long when nodes are silent. */
@Singleton
final class GossipConnectivityProbe implements ConnectivityProbe {

    private final CassandraConnections connections;

    private record View(String datacenter, StorageService.NodeState state) {}

    GossipConnectivityProbe(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public boolean supports(Cluster cluster) {
        return cluster.kind() == ClusterKind.CASSANDRA;
    }

    @Override
    public Connectivity observe(Cluster cluster, Position position, GeneralStep.JoinNetworks network) {
        // An operator starts and stops pods without telling the ring, and a new pod refuses JMX logins at first.
        if (cluster.movesToKubernetes()
                && position.completedSteps(CassandraStep.JoinDatacenter.class)
                        .findAny()
                        .isEmpty()) {
            return Connectivity.UNKNOWN;
        }
        ClusterConnections nodes = connections.forCluster(cluster);
        Collection<String> members = nodes.listKnownMembers();
        List<String> addresses = members.isEmpty()
                ? nodes.directory().entries().stream()
                        .filter(node -> !node.isNew())
                        .map(NodeDirectory.Entry::address)
                        .toList()
                : List.copyOf(members);
        Set<String> denying = ConcurrentHashMap.newKeySet();
        NodeResponses<View> views =
                NodeResponses.queryAll(addresses, address -> readView(nodes, address, denying), connections.executor());
        if (members.isEmpty() && !views.results().isEmpty()) {
            // The views name nodes by addresses that are known only after the ring has been read.
            return Connectivity.UNKNOWN;
        }
        Map<String, Set<String>> seenUp = new TreeMap<>();
        views.results().forEach((address, view) -> {
            if (view.state().mode().equals("NORMAL")) {
                seenUp.put(address, view.state().liveNodes());
            }
        });
        Function<String, Host> hostOf = address -> nodes.directory()
                .findNode(address)
                .map(Host::of)
                .orElseGet(() -> new Host(
                        address,
                        address,
                        Optional.ofNullable(views.results().get(address))
                                .map(View::datacenter)
                                .orElse(address)));
        List<Server> servers = addresses.stream()
                .map(address -> new Server(
                        hostOf.apply(address),
                        network.findPort(NetworkFlow.Kind.MANAGEMENT, address),
                        views.results().containsKey(address) || denying.contains(address)
                                ? PortState.OPEN
                                : views.refusing().contains(address) ? PortState.REFUSED : PortState.NO_ANSWER,
                        seenUp.isEmpty()
                                ? Optional.empty()
                                : Optional.of(seenUp.values().stream().anyMatch(live -> live.contains(address)))))
                .toList();
        List<BrokenLink> links = new ArrayList<>();
        findUnreachedPeers(nodes, seenUp)
                .forEach((from, peers) -> peers.forEach(to -> links.add(new BrokenLink(
                        hostOf.apply(from),
                        hostOf.apply(to),
                        network.findPort(NetworkFlow.Kind.REPLICATION, to),
                        ""))));
        return new Connectivity(
                servers,
                links,
                List.of(),
                denying.isEmpty()
                        && views.results().values().stream()
                                .noneMatch(view -> view.state().mode().equals("STARTING")));
    }

    /** A node denies JMX calls while it lacks a quorum for the roles. It gives no view then, but the network to it works. */
    private static View readView(ClusterConnections nodes, String address, Set<String> denying) {
        try {
            return new View(
                    nodes.storageService(address).datacenter(),
                    nodes.storageService(address).readNodeState());
        } catch (UnreachableException e) {
            if (e.isAccessDenied()) {
                denying.add(address);
            }
            throw e;
        }
    }

    /** Returns the running peers that each node cannot reach. */
    private Map<String, List<String>> findUnreachedPeers(ClusterConnections nodes, Map<String, Set<String>> seenUp) {
        Map<String, List<String>> unreached = new TreeMap<>();
        seenUp.forEach((address, live) -> unreached.put(
                address,
                seenUp.keySet().stream().filter(peer -> !live.contains(peer)).toList()));
        unreached.values().removeIf(List::isEmpty);
        Map<String, Set<String>> connected = NodeResponses.queryAll(
                        unreached.keySet(), address -> readConnectedPeers(nodes, address), connections.executor())
                .results();
        return dropWorkingDirections(unreached, connected);
    }

    /**
     * One closed port makes both nodes see each other down. If a node has a connection to such a peer and the peer has none to it,
     * the closed port is the node's own, and its outgoing connections are not at fault.
     */
    static Map<String, List<String>> dropWorkingDirections(
            Map<String, List<String>> seenDown, Map<String, Set<String>> connected) {
        Map<String, List<String>> unreached = new TreeMap<>();
        seenDown.forEach((node, peers) -> {
            Set<String> outgoing = connected.getOrDefault(node, Set.of());
            boolean isClosed = peers.stream()
                    .anyMatch(peer -> outgoing.contains(peer)
                            && !connected.getOrDefault(peer, Set.of(node)).contains(node));
            unreached.put(
                    node,
                    peers.stream()
                            .filter(peer -> !isClosed || !outgoing.contains(peer))
                            .toList());
        });
        return unreached;
    }

    private static Set<String> readConnectedPeers(ClusterConnections nodes, String address) {
        return nodes
                .cqlNode(address)
                .queryRows("SELECT address, active_connections FROM system_views.internode_outbound")
                .stream()
                .filter(row -> row.getObject(1) instanceof Number count && count.longValue() > 0)
                .map(row -> Objects.requireNonNull(row.getInetAddress(0)).getHostAddress())
                .collect(Collectors.toSet());
    }
}
