package io.convoy.engine.cassandra.connection;

import io.convoy.common.base.HostResolver;
import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.engine.cassandra.model.CassandraVersion;
import io.convoy.engine.cassandra.model.ClientConsistencyUsage;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.NodeDirectory;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Convoy's CQL and JMX connections to one cluster, which are opened on demand. It remembers the ring members that it
 * has seen, because the inventory's contact points no longer exist at the end of a migration.
 */
public final class ClusterConnections implements AutoCloseable {

    private final Cluster cluster;
    private final Function<Endpoint, CqlNode> openCql;
    private final BiFunction<String, Optional<Access.Jmx>, JmxNode> openJmx;
    private final Supplier<List<Endpoint>> platformEndpoints;
    private final NodeDirectory directory;
    private final ContactPoints contactPoints;
    private final TokenRangeCache rangeCache = new TokenRangeCache();
    private final ClientLatencyMonitor latencyMonitor = new ClientLatencyMonitor();
    private final ConsistencyLevelSampler requestSampler = new ConsistencyLevelSampler();
    private final Map<Endpoint, LazyCqlSession> sessions = new ConcurrentHashMap<>();
    private final Map<String, JmxNode> jmxNodes = new ConcurrentHashMap<>();
    private final Map<String, CassandraVersion> versions = new ConcurrentHashMap<>();
    private final Map<String, NodeAccess.Memory> nodeMemories = new ConcurrentHashMap<>();
    private final Set<String> newNodes = ConcurrentHashMap.newKeySet();

    /**
     * Creates an instance without opening any connection yet.
     *
     * @param platformEndpoints supplies the nodes that the cluster's platform, such as Kubernetes, lists; used only if
     *     no other node responds
     * @param storedMembers supplies the members that the run has stored; used until the ring has been read
     */
    ClusterConnections(
            Cluster cluster,
            Function<Endpoint, CqlNode> openCql,
            BiFunction<String, Optional<Access.Jmx>, JmxNode> openJmx,
            Supplier<List<Endpoint>> platformEndpoints,
            Supplier<List<Endpoint>> storedMembers) {
        this.cluster = cluster;
        this.openCql = openCql;
        this.openJmx = openJmx;
        this.platformEndpoints = platformEndpoints;
        this.directory = new NodeDirectory(cluster, HostResolver.SYSTEM.withLastKnownAnswers());
        this.contactPoints = new ContactPoints(cluster, directory, storedMembers);
    }

    Cluster cluster() {
        return cluster;
    }

    public NodeDirectory directory() {
        return directory;
    }

    /** Returns the broadcast addresses in the ring that was read last, without contacting the cluster. */
    public Set<String> listKnownMembers() {
        return contactPoints.listMembers();
    }

    public List<Endpoint> listKnownEndpoints() {
        return listKnownMembers().stream().map(this::endpointOf).toList();
    }

    /**
     * Returns a CQL session to any node that responds. It tries, in this order, the ring members seen so far, the
     * contact points, the nodes in the inventory, and the nodes that the cluster's platform (such as Kubernetes) lists.
     */
    public CqlNode connectToAnyNode() {
        return readFromAnyNode(node -> {
            node.queryRows("SELECT key FROM system.local");
            return node;
        });
    }

    /**
     * Runs a read on one node after another, in the order of {@link #connectToAnyNode}, and returns the result from the
     * first node that responds.
     */
    public <T> T readFromAnyNode(Function<CqlNode, T> read) {
        Map<Endpoint, String> failures = new LinkedHashMap<>();
        return readFromFirstResponsive(
                        contactPoints.findLastResponsive().stream().toList(), read, failures)
                .or(() -> readFromFirstResponsive(contactPoints.listCandidates(), read, failures))
                .or(() -> readFromFirstResponsive(platformEndpoints.get(), read, failures))
                .orElseThrow(() -> new UnreachableClusterException("No node of " + cluster.name() + " answers CQL: "
                        + (failures.isEmpty()
                                ? "the inventory names no contact point"
                                : String.join("; ", failures.values()))));
    }

    private <T> Optional<T> readFromFirstResponsive(
            Collection<Endpoint> endpoints, Function<CqlNode, T> read, Map<Endpoint, String> failures) {
        for (Endpoint endpoint : endpoints) {
            if (failures.containsKey(endpoint)) {
                continue;
            }
            try {
                T result = read.apply(cqlNode(endpoint));
                contactPoints.recordResponsive(endpoint);
                return Optional.of(result);
            } catch (UnreachableException e) {
                failures.put(endpoint, String.valueOf(e.getMessage()));
            }
        }
        return Optional.empty();
    }

    /** Returns the CQL session to the node with this address. */
    public CqlNode cqlNode(String address) {
        return cqlNode(contactPoints.endpointOf(address));
    }

    Endpoint endpointOf(String address) {
        return contactPoints.endpointOf(address);
    }

    CqlNode cqlNode(Endpoint endpoint) {
        return sessions.computeIfAbsent(endpoint, ignored -> new LazyCqlSession(() -> openCql.apply(endpoint)))
                .getOrOpen();
    }

    /** Returns the number of CQL connections that these shared sessions hold to a node, under any of its names. */
    public int countOwnConnections(String hostId) {
        return sessions.values().stream()
                .flatMap(session -> session.findOpened().stream())
                .mapToInt(node -> node.countConnectionsTo(hostId))
                .sum();
    }

    public TokenRangeCache rangeCache() {
        return rangeCache;
    }

    /** Returns how much work Convoy may run concurrently on these nodes, based on their current client latency. */
    public AdaptiveConcurrencyLimit updateConcurrencyLimit(Collection<String> nodes, Executor executor) {
        return latencyMonitor.updateConcurrencyLimit(nodes, this::storageService, executor);
    }

    /**
     * Returns the consistency levels that clients use on these nodes. Request rates are the difference between two
     * readings of the nodes' counters, so the first call returns only totals.
     */
    public ClientConsistencyUsage sampleClientUsage(Collection<String> nodes, Executor executor) {
        return requestSampler.sampleIfDue(
                nodes, node -> RequestMetrics.readCounts(jmxNode(node), capabilities(node)), executor);
    }

    /** Returns the operations of a node that depend on its Cassandra version. */
    public NodeCapabilities capabilities(String address) {
        CassandraVersion knownVersion = versions.get(address);
        return new NodeAccess(
                        knownVersion == null
                                ? CassandraVersion.parse(storageService(address).readReleaseVersion())
                                : knownVersion,
                        () -> cqlNode(address),
                        jmxNode(address),
                        nodeMemories.computeIfAbsent(address, ignored -> new NodeAccess.Memory()))
                .toCapabilities();
    }

    /** Records a node's version as the ring lists it, which saves asking the node. A joining node may have none yet. */
    public void recordVersion(String address, String release) {
        CassandraVersion version = CassandraVersion.parse(release);
        if (version.major() > 0) {
            versions.put(address, version);
        }
    }

    /** Records a node's datacenter as the ring lists it, which decides how its JMX is reached. */
    public void recordDatacenter(String address, String datacenter) {
        if (!cluster.findJmx(true).equals(cluster.findJmx(false))
                && cluster.newDatacenters().stream()
                        .anyMatch(added -> added.name().equals(datacenter))
                && newNodes.add(address)) {
            closeJmx(address);
        }
    }

    public StorageService storageService(String address) {
        return new StorageService(jmxNode(address));
    }

    public JmxNode jmxNode(String address) {
        return jmxNodes.computeIfAbsent(
                address, ignored -> openJmx.apply(address, cluster.findJmx(newNodes.contains(address))));
    }

    /**
     * Records the current ring and closes the connections to nodes that have left it.
     *
     * @param ring the native transport endpoint of each node, by the address that its peers know
     */
    public void updateRing(Map<String, Endpoint> ring) {
        contactPoints.updateMembers(ring);
        versions.keySet().retainAll(ring.keySet());
        newNodes.retainAll(ring.keySet());
        nodeMemories.keySet().retainAll(ring.keySet());
        rangeCache.updateMembers(ring.keySet());
        Set<Endpoint> outsideRing = new HashSet<>(sessions.keySet());
        ring.values().forEach(outsideRing::remove);
        if (!outsideRing.isEmpty()) {
            outsideRing.removeAll(contactPoints.listCandidates());
            outsideRing.forEach(this::closeSession);
        }
        List.copyOf(jmxNodes.keySet()).stream()
                .filter(address -> !ring.containsKey(address))
                .forEach(this::closeJmx);
    }

    /** Closes all CQL sessions, so that the next request to each node logs in again with the current credentials. */
    public void resetSessions() {
        List.copyOf(sessions.keySet()).forEach(this::closeSession);
    }

    private void closeSession(Endpoint endpoint) {
        LazyCqlSession session = sessions.remove(endpoint);
        if (session != null) {
            session.close();
        }
    }

    private void closeJmx(String address) {
        JmxNode node = jmxNodes.remove(address);
        if (node != null) {
            node.close();
        }
    }

    @Override
    public void close() {
        resetSessions();
        List.copyOf(jmxNodes.keySet()).forEach(this::closeJmx);
    }
}
