package io.convoy.cassandra.link;

import io.convoy.cassandra.model.CrossingLevel;
import io.convoy.cassandra.model.RequestCounts;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;

/** Reads a node's counters of the requests that it coordinates. Table scans have no counter per consistency level. */
public final class RequestMetrics {

    private static final String METRICS = "org.apache.cassandra.metrics:";

    private static final List<String> SCOPES = Stream.concat(
                    Stream.of("CASRead", "CASWrite"),
                    Arrays.stream(CrossingLevel.values())
                            .flatMap(level -> Stream.of("Read-" + level, "Write-" + level)))
            .toList();

    private RequestMetrics() {}

    static RequestCounts of(JmxNode jmx, NodeViews views) {
        Map<String, Long> before = byKeyspace(views);
        before.put(RequestCounts.LOGINS, jmx.ask(RequestMetrics::logins));
        Map<String, Long> counts = new HashMap<>(jmx.ask(RequestMetrics::byScope));
        counts.putAll(byKeyspace(views));
        counts.put(RequestCounts.LOGINS, jmx.ask(RequestMetrics::logins));
        readPrepares(jmx).forEach((keyspace, count) -> counts.put(RequestCounts.PREPARE + keyspace, count));
        return new RequestCounts(counts, before, authentication(views));
    }

    /**
     * Returns the number of conditional writes that the node has coordinated. With Paxos v2 they appear in no counter
     * of their table.
     */
    public static long readConditionalWrites(JmxNode jmx) {
        return jmx.ask(beans -> count(beans, "type=ClientRequest,scope=CASWrite,name=Latency"));
    }

    /**
     * Returns the number of Paxos rounds in which the node was a replica, by keyspace. Keyspaces without any are left
     * out.
     */
    public static Map<String, Long> readPrepares(JmxNode jmx) {
        return jmx.ask(beans -> {
            Map<String, Long> prepares = new TreeMap<>();
            ObjectName pattern = StorageService.bean(METRICS + "type=Keyspace,keyspace=*,name=CasPrepareLatency");
            for (ObjectName metric : beans.queryNames(pattern, null)) {
                long count = countUnlessDropped(beans, metric);
                if (count > 0) {
                    prepares.put(metric.getKeyProperty("keyspace"), count);
                }
            }
            return prepares;
        });
    }

    /** Returns the start time of the node's process in epoch milliseconds, which is when all its counters were zero. */
    public static long readStartMillis(JmxNode jmx) {
        return jmx.ask(beans ->
                ((Number) beans.getAttribute(StorageService.bean("java.lang:type=Runtime"), "StartTime")).longValue());
    }

    private static long countUnlessDropped(MBeanServerConnection beans, ObjectName metric)
            throws IOException, JMException {
        try {
            return ((Number) beans.getAttribute(metric, "Count")).longValue();
        } catch (InstanceNotFoundException e) {
            return 0;
        }
    }

    private static Map<String, Long> byKeyspace(NodeViews views) {
        Map<String, Long> counts = new HashMap<>();
        Map<String, Long> reads = views.coordinated(NodeViews.RequestKind.READ);
        reads.forEach((table, count) -> counts.merge("Read/" + keyspaceOf(table), count, Long::sum));
        views.coordinated(NodeViews.RequestKind.WRITE)
                .forEach((table, count) -> counts.merge("Write/" + keyspaceOf(table), count, Long::sum));
        counts.put(RequestCounts.ROLE_READS, reads.getOrDefault("system_auth.roles", 0L));
        return counts;
    }

    private static String keyspaceOf(String table) {
        return table.substring(0, table.indexOf('.'));
    }

    private static RequestCounts.Authentication authentication(NodeViews views) {
        RequestCounts.Authentication usual = RequestCounts.Authentication.DEFAULT;
        Map<String, Optional<String>> settings = views.settings();
        Function<String, Optional<String>> setting = name -> settings.getOrDefault(name, Optional.empty());
        // A cache with active updates keeps reading a role whose last connection has closed.
        boolean isCached = Stream.of("roles_cache_active_update", "credentials_cache_active_update")
                .anyMatch(name -> setting.apply(name).equals(Optional.of("true")));
        return new RequestCounts.Authentication(
                setting.apply("auth_read_consistency_level").orElse(usual.readLevel()),
                setting.apply("auth_write_consistency_level").orElse(usual.writeLevel()),
                isCached || views.isConnected("cassandra"));
    }

    private static long logins(MBeanServerConnection beans) throws IOException, JMException {
        return count(beans, "type=Client,name=AuthSuccess") + count(beans, "type=Client,name=AuthFailure");
    }

    private static Map<String, Long> byScope(MBeanServerConnection beans) throws IOException, JMException {
        Map<String, Long> counts = new HashMap<>();
        for (String scope : SCOPES) {
            counts.put(scope, count(beans, "type=ClientRequest,scope=" + scope + ",name=Latency"));
        }
        return counts;
    }

    private static long count(MBeanServerConnection beans, String metric) throws IOException, JMException {
        return ((Number) beans.getAttribute(StorageService.bean(METRICS + metric), "Count")).longValue();
    }
}
