package io.convoy.cassandra.marks;

import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.JmxNode;
import io.convoy.cassandra.link.NodeLocalTables;
import io.convoy.cassandra.link.NodeResponses;
import io.convoy.cassandra.link.StorageService;
import io.convoy.inventory.model.Endpoint;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;

/**
 * One node's hint and write counters, read over JMX and CQL. The counters of all nodes form a {@link HintLossSnapshot},
 * which shows whether a replica may have permanently missed a write.
 *
 * @param startMillis when the node's process started, in epoch milliseconds
 * @param lostHints the number of hints that the node did not store, by the address of their target
 * @param keepsHints whether hinted handoff is enabled and the node counts every hint that it drops
 * @param writes the number of writes that the node has coordinated, by {@link HintLossSnapshot#writesKey}
 * @param undelivered the hints that the node has written minus those that it has delivered
 */
public record NodeHintCounts(
        String hostId,
        String datacenter,
        long startMillis,
        Map<String, Long> lostHints,
        boolean keepsHints,
        Map<String, Long> writes,
        long undelivered) {

    private static final ObjectName STORAGE_PROXY =
            StorageService.toObjectName("org.apache.cassandra.db:type=StorageProxy");
    private static final ObjectName HINTS_SUCCEEDED =
            StorageService.toObjectName("org.apache.cassandra.metrics:type=HintsService,name=HintsSucceeded");
    private static final String NOT_STORED_PREFIX = "Hints_not_stored-";

    /** Reads all nodes in parallel and combines their counters into a snapshot. */
    public static HintLossSnapshot takeSnapshot(
            ClusterConnections clusterConnections, Collection<String> nodes, Instant now, Executor executor) {
        NodeResponses<NodeHintCounts> responses = NodeResponses.queryAll(
                nodes,
                address -> readNode(clusterConnections.jmxNode(address), clusterConnections.cqlNode(address)),
                executor);
        Map<String, Long> startTimes = new HashMap<>();
        Map<String, Long> lostHints = new HashMap<>();
        Map<String, Long> writes = new HashMap<>();
        responses.results().values().forEach(node -> {
            node.writes().forEach((key, count) -> writes.merge(key, count, Long::sum));
            startTimes.put(node.hostId(), node.startMillis());
            node.lostHints().forEach((address, count) -> lostHints.merge(address, count, Long::sum));
        });
        return new HintLossSnapshot(
                now,
                startTimes,
                lostHints,
                responses.failures().isEmpty()
                        && responses.results().values().stream().allMatch(NodeHintCounts::keepsHints),
                Optional.of(writes),
                Optional.of(responses.results().values().stream()
                        .collect(
                                Collectors.toMap(NodeHintCounts::datacenter, NodeHintCounts::undelivered, Long::sum))));
    }

    private static NodeHintCounts readNode(JmxNode node, CqlNode cqlNode) {
        StorageService service = new StorageService(node);
        String datacenter = String.valueOf(
                cqlNode.queryRows("SELECT data_center FROM system.local").get(0).getString("data_center"));
        return new NodeHintCounts(
                service.hostId(),
                datacenter,
                service.readStartMillis(),
                node.call(NodeHintCounts::readLostHints),
                node.call(beans -> Boolean.TRUE.equals(beans.getAttribute(STORAGE_PROXY, "HintedHandoffEnabled")))
                        && countsEveryLostHint(new NodeLocalTables(cqlNode).readSettings()),
                countWrites(cqlNode, datacenter),
                HintCounters.readTotalHints(node) - countDelivered(node));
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

    private static Map<String, Long> countWrites(CqlNode node, String datacenter) {
        return node.queryRows("SELECT keyspace_name, count FROM system_views.coordinator_write_latency").stream()
                .filter(row -> row.getLong("count") > 0)
                .collect(Collectors.toMap(
                        row -> HintLossSnapshot.writesKey(datacenter, String.valueOf(row.getString("keyspace_name"))),
                        row -> row.getLong("count"),
                        Long::sum));
    }

    private static Map<String, Long> readLostHints(MBeanServerConnection beans) throws IOException, JMException {
        Map<String, Long> counts = new HashMap<>();
        ObjectName pattern = StorageService.toObjectName(
                "org.apache.cassandra.metrics:type=HintedHandOffManager,name=" + NOT_STORED_PREFIX + "*");
        for (ObjectName metric : beans.queryNames(pattern, null)) {
            counts.merge(
                    parseAddress(metric.getKeyProperty("name")),
                    ((Number) beans.getAttribute(metric, "Count")).longValue(),
                    Long::sum);
        }
        return counts;
    }

    /**
     * Extracts the address from a metric name such as {@code Hints_not_stored-/127.0.0.1.7000}, in which every colon
     * was replaced by a dot.
     */
    static String parseAddress(String metricName) {
        String addressText = metricName.substring(NOT_STORED_PREFIX.length()).replaceAll("^.*/", "");
        if (addressText.startsWith("[")) {
            return Endpoint.normalizeHost(
                    addressText.substring(1, addressText.indexOf(']')).replace('.', ':'));
        }
        return addressText.replaceAll("\\.\\d+$", "");
    }
}
