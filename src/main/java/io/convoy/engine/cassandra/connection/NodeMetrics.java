package io.convoy.engine.cassandra.connection;

import io.convoy.inventory.model.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;

/** Reads a node's metrics. Their names are given without the domain {@code org.apache.cassandra.metrics}. */
public final class NodeMetrics {
    private static final String DOMAIN = "org.apache.cassandra.metrics:";

    /** RMI opens a socket for each concurrent call, which is only worth its handshake for many metrics. */
    private static final int METRICS_PER_SOCKET = 25;

    private static final int MAX_SOCKETS = 16;
    private static final String WRITTEN_HINTS = "Hints_created-";
    private static final Pattern AROUND_ADDRESS = Pattern.compile("^.*/|\\.\\d+$|[\\[\\]]");
    private static final Pattern IPV4 = Pattern.compile("\\d+(\\.\\d+){3}");

    private NodeMetrics() {}

    static long readGauge(JmxNode jmx, String metric) {
        ObjectName name = StorageService.toObjectName(DOMAIN + metric);
        return ((Number) jmx.call(beans -> beans.getAttribute(name, "Value"))).longValue();
    }

    /** Returns the sum of an attribute over the matching metrics, or 0 if Cassandra has not registered any yet. */
    public static long readSum(JmxNode jmx, String pattern, String attribute) {
        return readAll(jmx, pattern, attribute).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /**
     * Reads an attribute of every metric that matches a pattern. Each metric is a call of its own, so that the response
     * timeout does not limit the number of tables.
     */
    static Map<ObjectName, Long> readAll(JmxNode jmx, String pattern, String attribute) {
        return readEach(jmx, listMetrics(jmx, pattern), attribute);
    }

    /** Like {@link #readAll}, for a pattern that matches a metric on every working node. */
    static Map<ObjectName, Long> readRequired(JmxNode jmx, String pattern, String attribute) {
        return readEach(jmx, listRequiredMetrics(jmx, pattern), attribute);
    }

    private static Set<ObjectName> listMetrics(JmxNode jmx, String pattern) {
        return jmx.call(beans -> beans.queryNames(StorageService.toObjectName(DOMAIN + pattern), null));
    }

    private static Set<ObjectName> listRequiredMetrics(JmxNode jmx, String pattern) {
        Set<ObjectName> metrics = listMetrics(jmx, pattern);
        if (metrics.isEmpty()) {
            throw new UnreachableException("JMX of " + jmx.address() + " lists no metric " + pattern);
        }
        return metrics;
    }

    private static Map<ObjectName, Long> readEach(JmxNode jmx, Collection<ObjectName> metrics, String attribute) {
        List<JmxNode.JmxCall<Map.Entry<ObjectName, Long>>> calls = new ArrayList<>();
        metrics.forEach(metric -> calls.add(beans -> Map.entry(metric, readUnlessDropped(beans, metric, attribute))));
        return jmx.callAll(calls, Math.min(MAX_SOCKETS, 1 + calls.size() / METRICS_PER_SOCKET)).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static long readUnlessDropped(MBeanServerConnection beans, ObjectName metric, String attribute)
            throws IOException, JMException {
        try {
            return ((Number) beans.getAttribute(metric, attribute)).longValue();
        } catch (InstanceNotFoundException e) {
            return 0;
        }
    }

    /** Reads the hints that the node did not store, by the address of their target. */
    public static Map<String, Long> readLostHints(JmxNode jmx) {
        return readByHintTarget(jmx, "Hints_not_stored-");
    }

    static Map<String, Long> readWrittenHints(JmxNode jmx) {
        return readByHintTarget(jmx, WRITTEN_HINTS);
    }

    private static Set<ObjectName> listHintMetrics(JmxNode jmx) {
        // A target's metric exists only after its first hint. The pattern therefore also matches TotalHints, which
        // every node has. The type is HintedHandOffManager in Cassandra 3.11, and HintsService since 4.0.
        return listRequiredMetrics(jmx, "type=*,name=*Hints*");
    }

    private static Map<String, Long> readByHintTarget(JmxNode jmx, String prefix) {
        List<ObjectName> metrics = listHintMetrics(jmx).stream()
                .filter(metric -> metric.getKeyProperty("name").startsWith(prefix))
                .toList();
        Map<String, Long> counts = new HashMap<>();
        readEach(jmx, metrics, "Count")
                .forEach((metric, count) ->
                        counts.merge(parseHintTarget(metric.getKeyProperty("name")), count, Long::sum));
        return counts;
    }

    /**
     * Extracts the address from a metric name such as {@code Hints_not_stored-/127.0.0.1.7000}, in which every colon
     * was replaced by a dot. Cassandra 3.11 prints neither the slash nor the port.
     */
    static String parseHintTarget(String metricName) {
        String address = metricName.substring(metricName.indexOf('-') + 1);
        if (address.contains("/")) {
            address = AROUND_ADDRESS.matcher(address).replaceAll("");
        }
        return IPV4.matcher(address).matches() ? address : Endpoint.normalizeHost(address.replace('.', ':'));
    }
}
