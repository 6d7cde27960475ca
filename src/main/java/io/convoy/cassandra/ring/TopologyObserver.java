package io.convoy.cassandra.ring;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.model.ClientConnection;
import io.convoy.cassandra.model.KnownTools;
import io.convoy.cassandra.model.Member;
import io.convoy.cassandra.settings.EffectiveSettings;
import io.convoy.cassandra.settings.SettingKeys;
import io.convoy.inventory.model.Cluster;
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

    private final CassandraConnections links;

    private final KnownTools tools;

    public TopologyObserver(CassandraConnections links) {
        this(links, KnownTools.NONE);
    }

    @Inject
    public TopologyObserver(CassandraConnections links, KnownTools tools) {
        this.links = links;
        this.tools = tools;
    }

    @Override
    public Topology observe(Cluster cluster) {
        ClusterConnections link = links.to(cluster);
        CqlNode node = link.anyCql();
        SoftwareLook.expectCassandra(node);
        Ring ring = Ring.of(link, node);
        NodeAnswers<Vitals> vitals =
                NodeAnswers.ask(ring.addresses(), address -> Vitals.of(link.jmx(address)), links.threads());
        NodeAnswers<NodeInside> inside = NodeAnswers.ask(
                ring.addresses(), address -> NodeInside.of(new NodeViews(link.cql(address))), links.threads());
        GossipView gossip = GossipView.ofAny(List.copyOf(vitals.given().keySet()), link);
        Roles roles = roles(node);
        return new Topology(
                ring.clusterName(),
                simpleName(ring.partitioner()),
                simpleName(snitch(inside)),
                ring.peers().stream()
                        .map(peer -> member(peer, gossip, vitals, inside))
                        .toList(),
                Schema.keyspaces(node),
                schemaVersions(ring, vitals),
                roles.superusers(),
                clients(inside, roles),
                link.habits(vitals.given().keySet(), links.threads()).without(tools),
                data(inside),
                StreamLimits.lowest(vitals.given().keySet(), link, links.threads()),
                inside.given().values().stream()
                        .anyMatch(seen -> seen.settings().has("stream_entire_sstables", "true")),
                configuration(node, roles, vitals, inside));
    }

    private ClusterConfiguration configuration(
            CqlNode node, Roles roles, NodeAnswers<Vitals> vitals, NodeAnswers<NodeInside> inside) {
        Map<String, EffectiveSettings> settings = new TreeMap<>();
        inside.given().forEach((address, seen) -> settings.put(address, seen.settings()));
        return new ClusterConfiguration(
                settings,
                inside.silent(),
                vitals.silent(),
                limitedRoles(node),
                Ring.readTokens(node).values().stream().flatMap(List::stream).collect(Collectors.toSet()),
                !links.logins().hasOwnPassword(),
                roles.find("cassandra").isEmpty());
    }

    private static Map<String, Set<String>> limitedRoles(CqlNode node) {
        try {
            return Roles.readDatacenterLimits(node);
        } catch (NodeRefusedException e) {
            // The step that extends these roles reads them again as Convoy's own superuser.
            return Map.of();
        }
    }

    private static Map<String, ByteSize> data(NodeAnswers<NodeInside> inside) {
        Map<String, ByteSize> data = new TreeMap<>();
        inside.given().values().forEach(node -> node.data()
                .forEach((keyspace, size) -> data.merge(keyspace, size, ByteSize::plus)));
        return data;
    }

    private static Member member(
            Peer peer, GossipView gossip, NodeAnswers<Vitals> vitals, NodeAnswers<NodeInside> inside) {
        String address = peer.address();
        Optional<Vitals> alive = Optional.ofNullable(vitals.given().get(address));
        Optional<NodeInside> seen = Optional.ofNullable(inside.given().get(address));
        return new Member(
                address,
                peer.hostId(),
                peer.datacenter(),
                peer.rack(),
                peer.version(),
                gossip.live().contains(address),
                alive.map(Vitals::mode).orElse(UNREACHABLE),
                peer.tokens(),
                gossip.load(address),
                alive.flatMap(Vitals::diskFree),
                seen.map(NodeInside::activities).orElse(List.of()),
                seen.map(NodeInside::memory).orElse(List.of()));
    }

    /**
     * Groups the nodes by the schema version that each reports itself. The versions that nodes gossip about each other
     * lag behind.
     */
    static Map<String, List<String>> schemaVersions(Ring ring, NodeAnswers<Vitals> vitals) {
        Map<String, List<String>> versions = new TreeMap<>();
        for (String address : ring.addresses()) {
            Vitals alive = vitals.given().get(address);
            String version = alive == null ? UNREACHABLE : alive.schemaVersion();
            versions.computeIfAbsent(version, ignored -> new ArrayList<>()).add(address);
        }
        return versions;
    }

    private static List<ClientConnection> clients(NodeAnswers<NodeInside> inside, Roles roles) {
        List<ClientConnection> clients = new ArrayList<>();
        inside.given().forEach((address, node) -> node.clients().stream()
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
    private static String snitch(NodeAnswers<NodeInside> inside) {
        return EffectiveSettings.commonOf(inside.given().values().stream()
                        .map(NodeInside::settings)
                        .toList())
                .find(SettingKeys.SNITCH)
                .orElse("unknown");
    }

    private static Roles roles(CqlNode node) {
        try {
            return Roles.read(node);
        } catch (NodeRefusedException e) {
            // The login is not a superuser, or no replica of system_auth is up.
            return new Roles(Map.of());
        }
    }

    private static String simpleName(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}
