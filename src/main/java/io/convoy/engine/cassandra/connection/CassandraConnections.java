package io.convoy.engine.cassandra.connection;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.DaemonThreads;
import io.convoy.engine.cassandra.access.JumpCommand;
import io.convoy.engine.cassandra.access.NodeConnectionSettings;
import io.convoy.engine.cassandra.access.NodeSockets;
import io.convoy.engine.cassandra.model.Login;
import io.convoy.engine.cassandra.model.Timeouts;
import io.convoy.inventory.discovery.CredentialsPolicy;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.tls.TlsContexts;
import io.convoy.migration.provision.PortProbe;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;

/** Holds Convoy's connections to all Cassandra clusters, in one {@link ClusterConnections} for each cluster. */
public class CassandraConnections implements AutoCloseable {

    private final CassandraLogins logins;
    private final Timeouts timeouts;
    private final Map<String, JumpCommand> jumpCommands;
    private final TlsContexts tlsContexts;
    private final CqlSessions sessions;
    private final Function<ClusterName, List<Endpoint>> storedMembers;
    private final ExecutorService executor = Executors.newCachedThreadPool(DaemonThreads.named("convoy-cassandra"));
    private final Map<ClusterName, ClusterConnections> connectionsByCluster = new ConcurrentHashMap<>();

    /**
     * Creates the registry without opening any connection.
     *
     * @param jumpCommands the commands that open a tunnel to a node's JMX port, keyed by the name with which an
     *     inventory refers to each
     */
    public CassandraConnections(
            CassandraLogins logins,
            Timeouts timeouts,
            Map<String, JumpCommand> jumpCommands,
            Function<ClusterName, List<Endpoint>> storedMembers) {
        this.storedMembers = storedMembers;
        this.logins = logins;
        this.timeouts = timeouts;
        this.jumpCommands = Map.copyOf(jumpCommands);
        this.tlsContexts = new TlsContexts(logins.credentials()::findSecret);
        this.sessions = new CqlSessions(timeouts);
    }

    public CassandraConnections(CassandraLogins logins, Timeouts timeouts, Map<String, JumpCommand> jumpCommands) {
        this(logins, timeouts, jumpCommands, cluster -> List.of());
    }

    public CassandraConnections(CassandraLogins logins, Timeouts timeouts) {
        this(logins, timeouts, Map.of());
    }

    /**
     * Returns the shared connections to a cluster. They are replaced when the cluster's access settings, datacenters or
     * target have changed.
     */
    public ClusterConnections forCluster(Cluster cluster) {
        return connectionsByCluster.compute(cluster.name(), (name, existing) -> {
            if (existing != null && hasSameConnectionSettings(existing.cluster(), cluster)) {
                return existing;
            }
            if (existing != null) {
                existing.close();
            }
            return openConnections(cluster, logins::listCqlLogins, () -> storedMembers.apply(name));
        });
    }

    /**
     * Opens separate connections for reading a cluster at a user-supplied address. They never log in as Convoy's own
     * superuser, so that its password cannot leak to that address. The caller must close them.
     */
    public ClusterConnections openForDiscovery(Cluster cluster) {
        return openConnections(cluster, logins::listUntrustedLogins, List::of);
    }

    /**
     * Returns whether a node requires new connections to log in.
     *
     * @throws UnreachableException if the connection fails before that is known
     */
    public boolean requiresLogin(Cluster cluster, Endpoint node) {
        return sessions.requiresLogin(
                requireAllowedRoute(createConnectionSettings(cluster).createCqlSockets(node)));
    }

    /** Returns whether the node's machine is up and nothing listens on its CQL port. */
    public boolean refusesClients(Cluster cluster, String address) {
        Endpoint endpoint = createConnectionSettings(cluster)
                .createCqlSockets(forCluster(cluster).endpointOf(address))
                .listener()
                .endpoint();
        return PortProbe.withTimeout(timeouts.connect()).probe(endpoint.host(), endpoint.port())
                == PortProbe.PortState.REFUSED;
    }

    public CassandraLogins logins() {
        return logins;
    }

    /** Returns the executor for querying several nodes in parallel. Its threads are daemons. */
    public ExecutorService executor() {
        return executor;
    }

    private NodeConnectionSettings createConnectionSettings(Cluster cluster) {
        return new NodeConnectionSettings(
                cluster,
                tlsContexts,
                jumpCommands,
                address -> logins.platforms().createPortForwarder(cluster, address),
                timeouts.connect());
    }

    private ClusterConnections openConnections(
            Cluster cluster, Function<Cluster, List<Login>> loginCandidates, Supplier<List<Endpoint>> members) {
        NodeConnectionSettings settings = createConnectionSettings(cluster);
        return new ClusterConnections(
                cluster,
                endpoint -> sessions.openNode(
                        requireAllowedRoute(settings.createCqlSockets(endpoint)), loginCandidates.apply(cluster)),
                (address, jmx) -> new JmxNode(
                        createJmxTarget(cluster, address, jmx, settings.createJmxSockets(address, jmx)),
                        executor,
                        timeouts),
                () -> logins.platforms().listEndpoints(cluster),
                members);
    }

    private static NodeSockets requireAllowedRoute(NodeSockets sockets) {
        findRouteViolation(sockets).ifPresent(violation -> {
            throw new UnreachableException(violation);
        });
        return sockets;
    }

    /**
     * Returns why Convoy may not send credentials to the node's host, or empty if it may. The allowed address ranges
     * are configured in {@code convoy.secrets.addresses}.
     */
    private static Optional<String> findRouteViolation(NodeSockets sockets) {
        return CredentialsPolicy.fromConfig()
                .findObjection(sockets.listener().endpoint().host());
    }

    private JmxNode.JmxTarget createJmxTarget(
            Cluster cluster, String address, Optional<Access.Jmx> jmx, NodeSockets sockets) {
        // This reports an unreadable secret at once. Each connection reads it again, because it may have been rotated.
        logins.findJmxLogin(jmx);
        return new JmxNode.JmxTarget(address, sockets, () -> logins.findJmxLogin(jmx)
                .or(() -> logins.platforms().findJmxLogin(cluster))
                .filter(ignored -> findRouteViolation(sockets).isEmpty()));
    }

    private static boolean hasSameConnectionSettings(Cluster first, Cluster second) {
        return first.access().equals(second.access())
                && first.datacenters().equals(second.datacenters())
                && first.target().equals(second.target());
    }

    @Override
    public void close() {
        connectionsByCluster.values().forEach(ClusterConnections::close);
        sessions.close();
        executor.shutdownNow();
    }
}
