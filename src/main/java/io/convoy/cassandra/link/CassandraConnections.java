package io.convoy.cassandra.link;

import io.convoy.base.ClusterName;
import io.convoy.cassandra.access.JumpCommand;
import io.convoy.cassandra.access.NodeSockets;
import io.convoy.cassandra.access.NodeWays;
import io.convoy.cassandra.model.Login;
import io.convoy.cassandra.model.Patience;
import io.convoy.inventory.discovery.CredentialsPolicy;
import io.convoy.inventory.keys.TlsContexts;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Holds Convoy's connections to all Cassandra clusters, in one {@link ClusterConnections} for each cluster. */
public final class CassandraConnections implements AutoCloseable {

    private final Logins logins;
    private final Patience patience;
    private final Map<String, JumpCommand> commands;
    private final TlsContexts contexts;
    private final CqlSessions sessions;
    private final ExecutorService threads = Executors.newCachedThreadPool(daemons());
    private final Map<ClusterName, ClusterConnections> links = new ConcurrentHashMap<>();

    /**
     * Creates the registry without opening any connection.
     *
     * @param jumpCommands the commands that tunnel to JMX, by the names that inventories use
     */
    public CassandraConnections(Logins logins, Patience patience, Map<String, JumpCommand> commands) {
        this.logins = logins;
        this.patience = patience;
        this.commands = Map.copyOf(commands);
        this.contexts = new TlsContexts(logins.credentials()::find);
        this.sessions = new CqlSessions(patience);
    }

    public CassandraConnections(Logins logins, Patience patience) {
        this(logins, patience, Map.of());
    }

    /**
     * Returns the shared connections to a cluster. They are replaced when the cluster's access settings, datacenters or
     * target have changed.
     */
    public ClusterConnections to(Cluster cluster) {
        return links.compute(cluster.name(), (name, known) -> {
            if (known != null && sameWay(known.cluster(), cluster)) {
                return known;
            }
            if (known != null) {
                known.close();
            }
            return open(cluster, logins::of);
        });
    }

    /**
     * Opens separate connections to an untrusted cluster, without Convoy's own superuser login. The caller must close
     * them.
     */
    public ClusterConnections once(Cluster cluster) {
        return open(cluster, logins::ofStranger);
    }

    /**
     * Returns whether a node requires new connections to log in.
     *
     * @throws UnreachableException if the connection fails before that is known
     */
    public boolean requiresLogin(Cluster cluster, Endpoint node) {
        return sessions.requiresLogin(routed(ways(cluster).cql(node)));
    }

    public Logins logins() {
        return logins;
    }

    Patience patience() {
        return patience;
    }

    /** Returns the executor for querying several nodes in parallel. Its threads are daemons. */
    public ExecutorService threads() {
        return threads;
    }

    private NodeWays ways(Cluster cluster) {
        return new NodeWays(
                cluster,
                contexts,
                commands,
                address -> logins.platforms().forwarding(cluster, address),
                patience.connect());
    }

    private ClusterConnections open(Cluster cluster, Function<Cluster, List<Login>> tried) {
        NodeWays ways = ways(cluster);
        return new ClusterConnections(
                cluster,
                endpoint -> sessions.open(routed(ways.cql(endpoint)), tried.apply(cluster)),
                address -> new JmxNode(jmxTarget(cluster, address, ways.jmx(address)), threads, patience),
                () -> logins.platforms().endpoints(cluster));
    }

    private static NodeSockets routed(NodeSockets sockets) {
        objection(sockets).ifPresent(objection -> {
            throw new UnreachableException(objection);
        });
        return sockets;
    }

    private static Optional<String> objection(NodeSockets sockets) {
        return CredentialsPolicy.fromConfig()
                .findObjection(sockets.listener().endpoint().host());
    }

    private JmxNode.Target jmxTarget(Cluster cluster, String address, NodeSockets sockets) {
        Optional<Login> login =
                logins.jmx(cluster).filter(ignored -> objection(sockets).isEmpty());
        return new JmxNode.Target(address, sockets, login);
    }

    private static boolean sameWay(Cluster one, Cluster other) {
        return one.access().equals(other.access())
                && one.datacenters().equals(other.datacenters())
                && one.target().equals(other.target());
    }

    private static ThreadFactory daemons() {
        AtomicInteger number = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, "convoy-cassandra-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    @Override
    public void close() {
        links.values().forEach(ClusterConnections::close);
        sessions.close();
        threads.shutdownNow();
    }
}
