package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.JmxNode;
import io.convoy.engine.cassandra.connection.NodeCapabilities;
import io.convoy.engine.cassandra.connection.NodeMetrics;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.model.Keyspace;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.management.ObjectName;

/**
 * One node's hint and write counters, read over JMX and CQL. The counters of all nodes form a {@link HintLossSnapshot},
 * which shows whether a replica may have permanently missed a write.
 *
 * @param startMillis when the node's process started, in epoch milliseconds
 * @param hints the hints that the node did not store, and those that it wrote for nodes outside the reading
 * @param keepsHints whether hinted handoff is enabled and the node counts every hint that it drops
 * @param writes the number of writes that the node has coordinated, by keyspace
 * @param undelivered the hints that the node has written minus those that it has delivered
 */
public record NodeHintCounts(
        String hostId,
        String datacenter,
        long startMillis,
        NodeMetrics.HintsByTarget hints,
        boolean keepsHints,
        Map<String, Long> writes,
        long undelivered,
        Optional<Long> storageId) {

    private static final ObjectName STORAGE_PROXY =
            StorageService.toObjectName("org.apache.cassandra.db:type=StorageProxy");
    private static final ObjectName HINTS_SUCCEEDED =
            StorageService.toObjectName("org.apache.cassandra.metrics:type=HintsService,name=HintsSucceeded");

    /** Reads all nodes in parallel and combines their counters into a snapshot. */
    public static HintLossSnapshot takeSnapshot(
            ClusterConnections clusterConnections, Collection<String> nodes, Instant now, Executor executor) {
        Set<String> asked = new HashSet<>(nodes);
        NodeResponses<NodeHintCounts> responses = NodeResponses.queryAll(
                nodes,
                address -> readNode(
                        clusterConnections.jmxNode(address),
                        clusterConnections.cqlNode(address),
                        clusterConnections.capabilities(address),
                        asked),
                executor);
        Map<String, HintLossSnapshot.NodeCounters> counters = new HashMap<>();
        Map<String, Long> writes = new HashMap<>();
        responses.results().forEach((address, node) -> {
            node.writes()
                    .forEach((keyspace, count) ->
                            writes.merge(HintLossSnapshot.writesKey(node.datacenter(), keyspace), count, Long::sum));
            counters.put(
                    node.hostId(),
                    new HintLossSnapshot.NodeCounters(
                            address,
                            node.datacenter(),
                            node.startMillis(),
                            node.hints().lost(),
                            node.keepsHints(),
                            node.undelivered(),
                            node.storageId(),
                            Optional.of(node.countClientWrites()),
                            Optional.of(node.hints().written())));
        });
        return HintLossSnapshot.of(now, counters, writes, responses.failures().isEmpty());
    }

    private static NodeHintCounts readNode(
            JmxNode node, CqlNode cqlNode, NodeCapabilities capabilities, Set<String> asked) {
        StorageService service = new StorageService(node);
        String datacenter = String.valueOf(
                cqlNode.queryRows("SELECT data_center FROM system.local").get(0).getString("data_center"));
        return new NodeHintCounts(
                service.hostId(),
                datacenter,
                service.readStartMillis(),
                NodeMetrics.readHintsByTarget(node, target -> !asked.contains(target)),
                node.call(beans -> Boolean.TRUE.equals(beans.getAttribute(STORAGE_PROXY, "HintedHandoffEnabled")))
                        && countsEveryLostHint(capabilities.readSettings()),
                capabilities.readWriteCounters(),
                HintCounters.readTotalHints(node) - countDelivered(node),
                readStorageId(cqlNode));
    }

    /**
     * Returns a value that a restart keeps and a replacement changes, or empty if the node does not tell it. A replacement
     * at the same address takes over the host id, but a node writes that cell only when it starts on an empty disk.
     */
    public static Optional<Long> readStorageId(CqlNode node) {
        try {
            return node.queryRows("SELECT WRITETIME(host_id) AS stored_at FROM system.local").stream()
                    .filter(row -> !row.isNull("stored_at"))
                    .map(row -> row.getLong("stored_at"))
                    .findFirst();
        } catch (NodeRefusedException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether the node counts every hint that it drops. Some settings make it drop hints without counting them.
     */
    static boolean countsEveryLostHint(Map<String, Optional<String>> settings) {
        return Stream.of(
                        "hinted_handoff_disabled_datacenters",
                        "max_hints_size_per_host",
                        "enforce_native_deadline_for_hints")
                .flatMap(name -> settings.getOrDefault(name, Optional.empty()).stream())
                .allMatch(value -> value.matches("|null|\\[]|false|0[A-Za-z]*"));
    }

    /**
     * Returns the number of hints that the node has delivered. Cassandra may register the metric only at the first
     * delivery, so a missing metric counts as 0.
     */
    private static long countDelivered(JmxNode node) {
        return node.call(beans -> beans.isRegistered(HINTS_SUCCEEDED)
                ? ((Number) beans.getAttribute(HINTS_SUCCEEDED, "Count")).longValue()
                : 0L);
    }

    /** Returns false for the keyspaces to which Cassandra and its tools write even without clients. */
    public static boolean isClientKeyspace(String keyspace) {
        return !Keyspace.isSystem(keyspace) && !Keyspace.isManagedByK8ssandra(keyspace);
    }

    private long countClientWrites() {
        return writes.entrySet().stream()
                .filter(keyspace -> isClientKeyspace(keyspace.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
