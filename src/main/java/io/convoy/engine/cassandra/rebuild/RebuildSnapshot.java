package io.convoy.engine.cassandra.rebuild;

import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.engine.cassandra.streams.KeyspaceToRebuild;
import io.convoy.engine.cassandra.streams.RebuildNodes;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.Replication;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of the cluster as one poll of a rebuild reads it.
 *
 * @param nodes the source nodes, the new nodes and their racks
 * @param keyspaces the step's keyspaces that still exist
 * @param liveNodes the addresses of all nodes that are up
 * @param hostIds the host ids of the new nodes, by address; data streamed to a node is lost if the node has since been
 *     replaced
 * @param memberHostIds the host ids of all nodes, by address
 * @param obstacle the reason why a rebuild is impossible in this state, if there is one
 */
record RebuildSnapshot(
        RebuildNodes nodes,
        List<KeyspaceToRebuild> keyspaces,
        Set<String> liveNodes,
        Map<String, String> hostIds,
        Map<String, String> memberHostIds,
        Optional<String> obstacle) {

    static RebuildSnapshot read(
            ClusterConnections clusterConnections,
            RebuildDatacenter step,
            RebuildClusterCache cache,
            StepContext context) {
        Ring ring = cache.getRing(clusterConnections);
        RebuildNodes nodes = new RebuildNodes(
                addressesIn(ring, step.source()), addressesIn(ring, step.datacenter()), racksByAddress(ring));
        StorageService jmx = connectToAnyNode(clusterConnections, nodes);
        Map<String, Replication> replications = SchemaReader.readAllReplications(clusterConnections.connectToAnyNode());
        // A keyspace in the plan may have been dropped before Convoy blocked schema changes. It has nothing to rebuild
        // and is skipped.
        List<String> keyspaceNames =
                step.keyspaces().stream().filter(replications::containsKey).toList();
        boolean hasMurmur3 = ring.partitioner().endsWith("Murmur3Partitioner");
        // Listing the ranges of a large ring is expensive for a node, so keyspaces with one replication share the list.
        Map<Replication, List<OwnedRange>> rangesByReplication = new HashMap<>();
        Function<String, List<OwnedRange>> rangesOf = name ->
                rangesByReplication.computeIfAbsent(replicationOf(name, replications), replication -> clusterConnections
                        .rangeCache()
                        .getOrLoad(name, replication, ring.describeWithAddresses(), jmx)
                        .ranges());
        ToLongFunction<String> bytesOf = name -> cache.getKeyspaceBytes(
                name,
                clusterConnections,
                jmx.address(),
                () -> hasMurmur3 ? computeRelativeShare(jmx.address(), nodes.sources(), rangesOf.apply(name)) : 1);
        RangeSplit split = hasMurmur3
                ? RangeSplit.findOrChoose(step, context, () -> keyspaceNames.stream()
                        .mapToDouble(name -> (double) bytesOf.applyAsLong(name)
                                * nodes.sources().size()
                                / Math.max(1, replicationOf(name, replications).replicasIn(step.source())))
                        .max()
                        .orElse(0))
                : RangeSplit.NONE;
        List<KeyspaceToRebuild> keyspacesToRebuild = keyspaceNames.stream()
                .map(name -> new KeyspaceToRebuild(
                        name,
                        cache.getDefaultAssignment(
                                step, replicationOf(name, replications), rangesOf.apply(name), split, nodes),
                        bytesOf.applyAsLong(name)))
                .toList();
        return new RebuildSnapshot(
                nodes,
                keyspacesToRebuild,
                Set.copyOf(jmx.liveNodes()),
                hostIdsByAddress(ring, step.datacenter()),
                ring.peers().stream().collect(Collectors.toMap(Peer::address, Peer::hostId)),
                Stream.concat(
                                findEmptyDatacenters(nodes, step),
                                keyspaceNames.stream()
                                        .flatMap(name ->
                                                findMissingReplicas(name, replicationOf(name, replications), step)))
                        .findFirst());
    }

    /** Returns the source nodes that are up. */
    Set<String> liveSources() {
        return nodes.sources().stream().filter(liveNodes::contains).collect(Collectors.toSet());
    }

    /** Returns the node's share of the ring divided by that of an average source, or 1 if either has none. */
    private static double computeRelativeShare(String node, Set<String> sources, List<OwnedRange> ranges) {
        double own = sumShares(Set.of(node), ranges);
        double total = sumShares(sources, ranges);
        return own == 0 || total == 0 ? 1 : own * sources.size() / total;
    }

    private static double sumShares(Set<String> nodes, List<OwnedRange> ranges) {
        return ranges.stream()
                .mapToDouble(owned -> owned.range().fractionOfRing()
                        * owned.replicas().stream().filter(nodes::contains).count())
                .sum();
    }

    private static Stream<String> findEmptyDatacenters(RebuildNodes nodes, RebuildDatacenter step) {
        return Stream.of(
                        nodes.sources().isEmpty() ? step.source() : "",
                        nodes.targets().isEmpty() ? step.datacenter() : "")
                .filter(datacenter -> !datacenter.isEmpty())
                .map(datacenter -> "datacenter " + datacenter + " has no node");
    }

    private static Replication replicationOf(String keyspace, Map<String, Replication> replications) {
        return replications.getOrDefault(keyspace, Replication.perDatacenter(Map.of()));
    }

    private static Stream<String> findMissingReplicas(
            String keyspace, Replication replication, RebuildDatacenter step) {
        return Stream.of(step.source(), step.datacenter())
                .filter(datacenter -> replication.replicasIn(datacenter) == 0)
                .map(datacenter -> "keyspace " + keyspace + " has no replica in " + datacenter + " (" + replication
                        + "): Cassandra would stream nothing and report success");
    }

    static StorageService connectToAnyNode(ClusterConnections clusterConnections, RebuildNodes nodes) {
        List<String> failures = new ArrayList<>();
        for (String address : Stream.of(nodes.sources(), nodes.targets())
                .flatMap(addresses -> new TreeSet<>(addresses).stream())
                .toList()) {
            try {
                StorageService jmx = clusterConnections.storageService(address);
                jmx.operationMode();
                return jmx;
            } catch (UnreachableException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        throw new UnreachableException("No node answers JMX: " + String.join("; ", failures));
    }

    private static Set<String> addressesIn(Ring ring, String datacenter) {
        return ring.peersIn(datacenter).stream().map(Peer::address).collect(Collectors.toSet());
    }

    private static Map<String, String> hostIdsByAddress(Ring ring, String datacenter) {
        return ring.peersIn(datacenter).stream()
                .collect(Collectors.toMap(Peer::address, Peer::hostId, (first, second) -> second, TreeMap::new));
    }

    private static Map<String, String> racksByAddress(Ring ring) {
        return ring.peers().stream().collect(Collectors.toMap(Peer::address, Peer::rack));
    }
}
