package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.TokenRangeCache;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a cluster as one poll of a repair, a pass or a sample reads it: the ring, the live nodes and the
 * keyspaces. It also splits a keyspace's repair into commands, each of which repairs some ranges through one
 * coordinator.
 *
 * @param node the node from which the ring and the schema were read
 * @param commandCache keeps the repair commands between polls
 */
record RepairClusterSnapshot(
        ClusterConnections clusterConnections,
        CqlNode node,
        Ring ring,
        Set<String> liveNodes,
        Map<String, Keyspace> keyspaces,
        RepairCommandCache commandCache) {

    static RepairClusterSnapshot read(ClusterConnections clusterConnections, RepairCommandCache commandCache) {
        CqlNode node = clusterConnections.connectToAnyNode();
        Ring ring = Ring.of(clusterConnections, node);
        Set<String> liveNodes = GossipView.readFromFirstReachable(ring.addresses(), clusterConnections)
                .requireKnown()
                .liveNodes();
        Map<String, Keyspace> keyspaces = SchemaReader.readKeyspaces(node).stream()
                .collect(Collectors.toMap(Keyspace::name, Function.identity()));
        return new RepairClusterSnapshot(clusterConnections, node, ring, liveNodes, keyspaces, commandCache);
    }

    /** Returns whether all live nodes have the feature. */
    boolean has(NodeFeature feature) {
        return ring.addresses().stream()
                .filter(liveNodes::contains)
                .allMatch(address -> clusterConnections.capabilities(address).has(feature));
    }

    Optional<Keyspace> findKeyspace(String name) {
        return Optional.ofNullable(keyspaces.get(name));
    }

    /**
     * Returns whether all live nodes have the same schema version. Only then does a keyspace or table that is missing
     * from this snapshot count as dropped.
     */
    boolean hasSchemaAgreement() {
        return hasSingleSchemaVersion(ring, liveNodes);
    }

    static boolean hasSingleSchemaVersion(Ring ring, Set<String> liveNodes) {
        return ring.peers().stream()
                        .filter(peer -> liveNodes.contains(peer.address()))
                        .map(Peer::schemaVersion)
                        .distinct()
                        .count()
                <= 1;
    }

    /** Returns a new set, which is sorted like the ring's peers. */
    Set<String> addressesIn(Collection<String> datacenters) {
        return ring.peers().stream()
                .filter(peer -> datacenters.contains(peer.datacenter()))
                .map(Peer::address)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * Splits the repair of a keyspace between these datacenters into repair commands, and returns an
     * object that tracks their progress.
     *
     * @param coordinators the nodes that may coordinate the commands, from one or all of the datacenters
     * @param isSelected the ranges to cover, which must be the same for all users of the command cache
     * @param previousRepair the progress that the previous poll stored
     */
    RepairLedger createLedger(
            Keyspace keyspace,
            List<String> datacenters,
            Set<String> coordinators,
            Predicate<TokenRange> isSelected,
            Optional<KeyspaceRepairProgress> previousRepair) {
        String queriedNode = selectLiveNode(coordinators);
        TokenRangeCache.CachedRanges cachedRanges = readAgreedRanges(keyspace, queriedNode);
        return new LedgerPlanner(this, keyspace, addressesIn(datacenters), coordinators, Optional.empty())
                .plan(
                        cachedRanges.ranges().stream()
                                .filter(owned -> isSelected.test(owned.range()))
                                .toList(),
                        () -> estimateRepairSize(keyspace.tables().size(), cachedRanges, queriedNode),
                        previousRepair);
    }

    /** Reads the ranges, and throws if they name a replica that is not in the ring. */
    TokenRangeCache.CachedRanges readAgreedRanges(Keyspace keyspace, String queriedNode) {
        TokenRangeCache.CachedRanges cachedRanges = readRanges(keyspace, queriedNode);
        Set<String> unknownReplicas = findUnknownReplicas(cachedRanges.replicas(), ring.addresses());
        if (!unknownReplicas.isEmpty()) {
            throw new UnreachableException("Nodes do not agree yet who is in the ring: " + queriedNode
                    + " still counts " + String.join(", ", unknownReplicas));
        }
        return cachedRanges;
    }

    String selectLiveNode(Set<String> candidates) {
        return candidates.stream()
                .filter(liveNodes::contains)
                .findFirst()
                .orElseThrow(() -> new UnreachableException("None of the nodes " + candidates + " is up"));
    }

    TokenRangeCache.CachedRanges readRanges(Keyspace keyspace, String queriedNode) {
        return clusterConnections
                .rangeCache()
                .getOrLoad(
                        keyspace.name(),
                        keyspace.replication(),
                        ring.describeWithAddresses(),
                        clusterConnections.storageService(queriedNode));
    }

    /**
     * Returns the replicas that one node reports for the ranges but that are not ring members, which shows that the
     * node's view is outdated. If they were ignored, a repair would omit the nodes that have replaced them.
     */
    static Set<String> findUnknownReplicas(Set<String> replicas, Collection<String> ringAddresses) {
        Set<String> unknown = new HashSet<>(replicas);
        ringAddresses.forEach(unknown::remove);
        return new TreeSet<>(unknown);
    }

    static RepairSize estimateRepairSize(
            int tableCount, TokenRangeCache.CachedRanges cachedRanges, String queriedNode) {
        List<TokenRange> localRanges = cachedRanges.ranges().stream()
                .filter(range -> range.replicas().contains(queriedNode))
                .map(OwnedRange::range)
                .toList();
        return RepairSize.estimate(cachedRanges.bytes(), localRanges, tableCount);
    }

    /** Returns the replicas of a keyspace's ranges, keyed by the last token of each range. */
    NavigableMap<Long, List<String>> readReplicasByEndToken(Keyspace keyspace, String queriedNode) {
        return readRanges(keyspace, queriedNode).replicasByEndToken().get();
    }

    /** Returns the names of the keyspace's tables and materialised views. */
    static Stream<String> tableNames(Keyspace keyspace) {
        return keyspace.tables().stream().map(Keyspace.Table::name);
    }
}
