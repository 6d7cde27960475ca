package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.migration.plan.model.Replication;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.management.ObjectName;

/**
 * Finds new nodes that hold far too little of a keyspace, whatever the cause. Compaction can shrink a whole datacenter,
 * so a node must be far below both the emptiest old node and the median new one, relative to its share of the ring.
 */
record ReplicaSizes(WriteFlow flow, RepairClusterSnapshot snapshot, Executor executor) {

    private static final double FAR_BELOW = 0.75;

    /** Memtables and single large partitions explain any smaller shortfall. */
    private static final long MIN_MISSING_BYTES = 1L << 30;

    private static final double RING_WIDTH = 0x1p64;

    /** Lists the keyspaces that have such a node. A node that does not answer is left out. */
    List<String> listUndersizedKeyspaces(List<String> keyspaces) {
        Map<Replication, Map<String, Double>> shares = new HashMap<>();
        return keyspaces.stream()
                .flatMap(name -> snapshot.findKeyspace(name).stream())
                .filter(keyspace -> !keyspace.isSystem())
                .filter(keyspace -> findUndersizedNodes(
                                keyspace,
                                shares.computeIfAbsent(keyspace.replication(), unused -> readShares(keyspace)))
                        .findAny()
                        .isPresent())
                .map(Keyspace::name)
                .toList();
    }

    private Stream<Peer> findUndersizedNodes(Keyspace keyspace, Map<String, Double> shares) {
        ObjectName metric = StorageService.toObjectName(
                "org.apache.cassandra.metrics:type=Keyspace,keyspace=" + keyspace.name() + ",name=LiveDiskSpaceUsed");
        Map<String, Double> densities = NodeResponses.queryAll(
                        shares.keySet(),
                        address -> ((Number) snapshot.clusterConnections()
                                                .jmxNode(address)
                                                .call(beans -> beans.getAttribute(metric, "Value")))
                                        .doubleValue()
                                / shares.getOrDefault(address, 1.0),
                        executor)
                .results();
        List<Double> ofSources = sortDensities(flow.origin(), densities);
        List<Double> ofTargets = sortDensities(flow.destination(), densities);
        if (ofSources.isEmpty() || ofTargets.isEmpty()) {
            return Stream.empty();
        }
        double expected = Math.min(ofSources.get(0), ofTargets.get(ofTargets.size() / 2));
        return snapshot.ring().peersIn(flow.destination()).stream().filter(peer -> {
            double density = densities.getOrDefault(peer.address(), expected);
            return density < FAR_BELOW * expected
                    && (expected - density) * shares.getOrDefault(peer.address(), 0.0) > MIN_MISSING_BYTES;
        });
    }

    /** Returns the fraction of the ring that each live replica in the two datacenters holds. */
    private Map<String, Double> readShares(Keyspace keyspace) {
        Set<String> nodes = snapshot.addressesIn(List.of(flow.origin(), flow.destination()));
        nodes.retainAll(snapshot.liveNodes());
        Map<String, Double> shares = new TreeMap<>();
        for (OwnedRange owned : snapshot.readRanges(
                        keyspace, snapshot.selectLiveNode(snapshot.addressesIn(List.of(flow.destination()))))
                .ranges()) {
            double width = TokenSubrange.of(List.of(owned.range())).stream()
                    .mapToDouble(part -> part.until() - part.after())
                    .sum();
            owned.replicas().stream()
                    .filter(nodes::contains)
                    .forEach(replica -> shares.merge(replica, width / RING_WIDTH, Double::sum));
        }
        return shares;
    }

    private List<Double> sortDensities(String datacenter, Map<String, Double> densities) {
        return snapshot.ring().peersIn(datacenter).stream()
                .flatMap(peer -> Stream.ofNullable(densities.get(peer.address())))
                .sorted()
                .toList();
    }
}
