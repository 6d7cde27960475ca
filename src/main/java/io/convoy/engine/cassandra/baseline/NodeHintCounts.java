package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot.NodeCounters;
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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.management.ObjectName;

/** Reads the nodes' hint and write counters over JMX and CQL. */
public final class NodeHintCounts {

    private static final ObjectName STORAGE_PROXY =
            StorageService.toObjectName("org.apache.cassandra.db:type=StorageProxy");
    private static final ObjectName HINTS_SUCCEEDED =
            StorageService.toObjectName("org.apache.cassandra.metrics:type=HintsService,name=HintsSucceeded");

    private NodeHintCounts() {}

    /** Reads all nodes in parallel and combines their counters into a snapshot. */
    public static HintLossSnapshot takeSnapshot(
            ClusterConnections clusterConnections, Collection<String> nodes, Instant now, Executor executor) {
        NodeResponses<Map.Entry<String, NodeCounters>> responses = NodeResponses.queryAll(
                nodes,
                address -> Map.entry(
                        clusterConnections.storageService(address).hostId(), readNode(clusterConnections, address)),
                executor);
        Map<String, NodeCounters> counters = new HashMap<>();
        responses.results().values().forEach(node -> counters.put(node.getKey(), node.getValue()));
        return HintLossSnapshot.of(now, counters, responses.failures().isEmpty());
    }

    private static NodeCounters readNode(ClusterConnections connections, String address) {
        JmxNode node = connections.jmxNode(address);
        CqlNode cqlNode = connections.cqlNode(address);
        NodeCapabilities capabilities = connections.capabilities(address);
        return new NodeCounters(
                address,
                String.valueOf(cqlNode.queryRows("SELECT data_center FROM system.local")
                        .get(0)
                        .getString("data_center")),
                connections.storageService(address).readStartMillis(),
                NodeMetrics.readLostHints(node),
                node.call(beans -> Boolean.TRUE.equals(beans.getAttribute(STORAGE_PROXY, "HintedHandoffEnabled")))
                        && countsEveryLostHint(capabilities.readSettings()),
                HintCounters.readTotalHints(node) - countDelivered(node),
                readStorageId(cqlNode),
                Optional.of(countClientWrites(capabilities.readWriteCounters())));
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

    private static long countClientWrites(Map<String, Long> writes) {
        return writes.entrySet().stream()
                .filter(keyspace -> isClientKeyspace(keyspace.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
