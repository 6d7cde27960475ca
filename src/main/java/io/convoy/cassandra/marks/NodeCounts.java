package io.convoy.cassandra.marks;

import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.JmxNode;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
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
 * One node's contribution to a {@link HintLossSnapshot}.
 *
 * @param lostHints the number of hints that the node did not store, by the address of their target
 * @param writes the number of writes that the node has coordinated, by {@link HintLossSnapshot#writesKey}
 * @param undelivered the hints that the node has written minus those that it has delivered
 */
public record NodeCounts(
        String hostId,
        String datacenter,
        long started,
        Map<String, Long> abandoned,
        boolean keepsHints,
        Map<String, Long> writes,
        long undelivered) {

    private static final ObjectName PROXY = StorageService.bean("org.apache.cassandra.db:type=StorageProxy");
    private static final ObjectName DELIVERED =
            StorageService.bean("org.apache.cassandra.metrics:type=HintsService,name=HintsSucceeded");
    private static final String NOT_KEPT = "Hints_not_stored-";

    /** Reads all nodes in parallel and combines their counters into a snapshot. */
    public static Mark mark(ClusterConnections link, Collection<String> nodes, Instant now, Executor threads) {
        NodeAnswers<NodeCounts> answers =
                NodeAnswers.ask(nodes, address -> of(link.jmxNode(address), link.cql(address)), threads);
        Map<String, Long> started = new HashMap<>();
        Map<String, Long> abandoned = new HashMap<>();
        Map<String, Long> writes = new HashMap<>();
        answers.given().values().forEach(node -> {
            node.writes().forEach((key, count) -> writes.merge(key, count, Long::sum));
            started.put(node.hostId(), node.started());
            node.abandoned().forEach((address, count) -> abandoned.merge(address, count, Long::sum));
        });
        return new Mark(
                now,
                started,
                abandoned,
                answers.silent().isEmpty() && answers.given().values().stream().allMatch(NodeCounts::keepsHints),
                Optional.of(writes),
                Optional.of(answers.given().values().stream()
                        .collect(Collectors.toMap(NodeCounts::datacenter, NodeCounts::undelivered, Long::sum))));
    }

    private static NodeCounts of(JmxNode node, CqlNode views) {
        StorageService service = new StorageService(node);
        String datacenter = String.valueOf(
                views.rows("SELECT data_center FROM system.local").get(0).getString("data_center"));
        return new NodeCounts(
                service.hostId(),
                datacenter,
                service.startedAt(),
                node.ask(NodeCounts::abandoned),
                node.ask(beans -> Boolean.TRUE.equals(beans.getAttribute(PROXY, "HintedHandoffEnabled")))
                        && countsEveryLostHint(new NodeViews(views).settings()),
                countWrites(views, datacenter),
                HintCounters.read(node) - countDelivered(node));
    }

    /** Returns false if the node has a setting with which it drops hints without counting them. */
    static boolean countsEveryLostHint(Map<String, Optional<String>> settings) {
        return Stream.of(
                        "hinted_handoff_disabled_datacenters",
                        "max_hints_size_per_host",
                        "enforce_native_deadline_for_hints")
                .flatMap(name -> settings.getOrDefault(name, Optional.empty()).stream())
                .allMatch(value -> value.matches("|null|\\[]|false|0[A-Za-z]*"));
    }

    /**
     * Returns the number of delivered hints. The metric exists only after the node has loaded its class, which may be
     * at the first delivery.
     */
    private static long countDelivered(JmxNode node) {
        return node.ask(beans ->
                beans.isRegistered(DELIVERED) ? ((Number) beans.getAttribute(DELIVERED, "Count")).longValue() : 0L);
    }

    private static Map<String, Long> countWrites(CqlNode node, String datacenter) {
        return node.rows("SELECT keyspace_name, count FROM system_views.coordinator_write_latency").stream()
                .filter(row -> row.getLong("count") > 0)
                .collect(Collectors.toMap(
                        row -> Mark.writesKey(datacenter, String.valueOf(row.getString("keyspace_name"))),
                        row -> row.getLong("count"),
                        Long::sum));
    }

    private static Map<String, Long> abandoned(MBeanServerConnection beans) throws IOException, JMException {
        Map<String, Long> counts = new HashMap<>();
        ObjectName all =
                StorageService.bean("org.apache.cassandra.metrics:type=HintedHandOffManager,name=" + NOT_KEPT + "*");
        for (ObjectName metric : beans.queryNames(all, null)) {
            counts.merge(
                    address(metric.getKeyProperty("name")),
                    ((Number) beans.getAttribute(metric, "Count")).longValue(),
                    Long::sum);
        }
        return counts;
    }

    /**
     * Extracts the address from a metric name such as {@code Hints_not_stored-/127.0.0.1.7000}, in which every colon
     * was replaced by a dot.
     */
    static String address(String metric) {
        String written = metric.substring(NOT_KEPT.length()).replaceAll("^.*/", "");
        if (written.startsWith("[")) {
            return Endpoint.normalizeHost(written.substring(1, written.indexOf(']')).replace('.', ':'));
        }
        return written.replaceAll("\\.\\d+$", "");
    }
}
