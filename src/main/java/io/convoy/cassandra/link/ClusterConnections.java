package io.convoy.cassandra.link;

import io.convoy.cassandra.model.Allowance;
import io.convoy.cassandra.model.ClientHabits;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Convoy's CQL and JMX connections to one cluster, which are opened on demand. It remembers the ring members that it
 * has seen, because the inventory's contact points no longer exist at the end of a migration.
 */
public final class ClusterConnections implements AutoCloseable {

    private final Cluster cluster;
    private final Function<Endpoint, CqlNode> openCql;
    private final Function<String, JmxNode> openJmx;
    private final Supplier<List<Endpoint>> platform;
    private final ContactPoints doors;
    private final KnownRanges ranges = new KnownRanges();
    private final ClientWaits clients = new ClientWaits();
    private final RequestSamples requests = new RequestSamples();
    private final Map<Endpoint, PinnedSession> sessions = new ConcurrentHashMap<>();
    private final Map<String, JmxNode> jmx = new ConcurrentHashMap<>();

    /**
     * Creates the holder without opening any connection.
     *
     * @param platformEndpoints supplies the nodes that the platform knows; used only if no other node responds
     */
    ClusterConnections(
            Cluster cluster,
            Function<Endpoint, CqlNode> openCql,
            Function<String, JmxNode> openJmx,
            Supplier<List<Endpoint>> platform) {
        this.cluster = cluster;
        this.openCql = openCql;
        this.openJmx = openJmx;
        this.platform = platform;
        this.doors = new ContactPoints(cluster);
    }

    Cluster cluster() {
        return cluster;
    }

    /**
     * Returns a CQL session to any node that responds. It tries known members, contact points, the inventory's nodes
     * and finally the platform's nodes.
     */
    public CqlNode anyCql() {
        Map<Endpoint, String> silent = new LinkedHashMap<>();
        return answering(doors.all(), silent)
                .or(() -> answering(platform.get(), silent))
                .orElseThrow(() -> new UnreachableClusterException("No node of " + cluster.name() + " answers CQL: "
                        + (silent.isEmpty()
                                ? "the inventory names no contact point"
                                : String.join("; ", silent.values()))));
    }

    private Optional<CqlNode> answering(Collection<Endpoint> endpoints, Map<Endpoint, String> silent) {
        for (Endpoint endpoint : endpoints) {
            if (silent.containsKey(endpoint)) {
                continue;
            }
            try {
                CqlNode node = cql(endpoint);
                node.rows("SELECT key FROM system.local");
                doors.answered(endpoint);
                return Optional.of(node);
            } catch (UnreachableException e) {
                silent.put(endpoint, String.valueOf(e.getMessage()));
            }
        }
        return Optional.empty();
    }

    /** Returns the CQL session to the node with this address. */
    public CqlNode cql(String address) {
        return cql(doors.of(address));
    }

    CqlNode cql(Endpoint endpoint) {
        return sessions.computeIfAbsent(endpoint, ignored -> new PinnedSession(() -> openCql.apply(endpoint)))
                .node();
    }

    public KnownRanges ranges() {
        return ranges;
    }

    /** Returns how much work Convoy may run concurrently on these nodes, based on their current client latency. */
    public Allowance allowance(Collection<String> nodes, Executor threads) {
        return clients.allowance(nodes, this::jmx, threads);
    }

    /**
     * Returns the consistency levels that clients use on these nodes. Rates are known only from the second sample on.
     */
    public ClientHabits habits(Collection<String> nodes, Executor threads) {
        return requests.look(nodes, node -> RequestMetrics.of(jmxNode(node), new NodeViews(cql(node))), threads);
    }

    public StorageService jmx(String address) {
        return new StorageService(jmxNode(address));
    }

    public JmxNode jmxNode(String address) {
        return jmx.computeIfAbsent(address, openJmx);
    }

    /**
     * Records the current ring and closes the connections to nodes that have left it.
     *
     * @param ring the native transport endpoint of each node, by the address that its peers know
     */
    public void remember(Map<String, Endpoint> ring) {
        doors.remember(ring);
        ranges.remember(ring.keySet());
        Set<Endpoint> usable = doors.all();
        List.copyOf(sessions.keySet()).stream()
                .filter(endpoint -> !usable.contains(endpoint))
                .forEach(this::closeSession);
        List.copyOf(jmx.keySet()).stream()
                .filter(address -> !ring.containsKey(address))
                .forEach(this::closeJmx);
    }

    /** Closes all CQL sessions, so that they are reopened with the logins that are valid then. */
    public void logInAgain() {
        List.copyOf(sessions.keySet()).forEach(this::closeSession);
    }

    private void closeSession(Endpoint endpoint) {
        PinnedSession gone = sessions.remove(endpoint);
        if (gone != null) {
            gone.close();
        }
    }

    private void closeJmx(String address) {
        JmxNode gone = jmx.remove(address);
        if (gone != null) {
            gone.close();
        }
    }

    @Override
    public void close() {
        logInAgain();
        List.copyOf(jmx.keySet()).forEach(this::closeJmx);
    }
}
