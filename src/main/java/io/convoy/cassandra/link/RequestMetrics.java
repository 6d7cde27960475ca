package io.convoy.cassandra.link;

import io.convoy.cassandra.model.CrossDatacenterLevel;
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

/**
 * Reads a node's counters of the requests that it coordinates. The counts by consistency level omit table scans,
 * because Cassandra has no such counter for them.
 */
public final class RequestMetrics {

    private static final String METRICS_DOMAIN = "org.apache.cassandra.metrics:";

    /**
     * The scopes of the ClientRequest metrics to read: transactions, and reads and writes at each consistency level
     * that spans datacenters.
     */
    private static final List<String> SCOPES = Stream.concat(
                    Stream.of("CASRead", "CASWrite"),
                    Arrays.stream(CrossDatacenterLevel.values())
                            .flatMap(level -> Stream.of("Read-" + level, "Write-" + level)))
            .toList();

    private RequestMetrics() {}

    /**
     * Reads the request counts by consistency level and by keyspace. The counters cannot be read atomically. The counts
     * by keyspace and the number of logins are therefore read twice, before and after the counts by level, to bracket
     * their values at that moment.
     */
    static RequestCounts readCounts(JmxNode jmx, NodeLocalTables views) {
        Map<String, Long> countsBeforeLevels = countByKeyspace(views);
        countsBeforeLevels.put(RequestCounts.LOGINS, jmx.call(RequestMetrics::countLogins));
        Map<String, Long> counts = new HashMap<>(jmx.call(RequestMetrics::countByScope));
        counts.putAll(countByKeyspace(views));
        counts.put(RequestCounts.LOGINS, jmx.call(RequestMetrics::countLogins));
        readPrepares(jmx).forEach((keyspace, count) -> counts.put(RequestCounts.PREPARE_PREFIX + keyspace, count));
        return new RequestCounts(counts, countsBeforeLevels, readAuthenticationSettings(views));
    }

    /**
     * Returns the number of conditional writes that the node has coordinated. With Paxos v2, Cassandra's per-table
     * counters do not include these writes.
     */
    public static long readConditionalWrites(JmxNode jmx) {
        return jmx.call(beans -> readCount(beans, "type=ClientRequest,scope=CASWrite,name=Latency"));
    }

    /**
     * Returns the number of Paxos rounds in which the node was a replica, by keyspace. Keyspaces without any are left
     * out.
     */
    public static Map<String, Long> readPrepares(JmxNode jmx) {
        return jmx.call(beans -> {
            Map<String, Long> prepares = new TreeMap<>();
            ObjectName pattern =
                    StorageService.toObjectName(METRICS_DOMAIN + "type=Keyspace,keyspace=*,name=CasPrepareLatency");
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
        return jmx.call(beans -> ((Number)
                        beans.getAttribute(StorageService.toObjectName("java.lang:type=Runtime"), "StartTime"))
                .longValue());
    }

    private static long countUnlessDropped(MBeanServerConnection beans, ObjectName metric)
            throws IOException, JMException {
        try {
            return ((Number) beans.getAttribute(metric, "Count")).longValue();
        } catch (InstanceNotFoundException e) {
            return 0;
        }
    }

    private static Map<String, Long> countByKeyspace(NodeLocalTables views) {
        Map<String, Long> counts = new HashMap<>();
        Map<String, Long> reads = views.readCoordinatedRequests(NodeLocalTables.RequestKind.READ);
        reads.forEach((table, count) -> counts.merge("Read/" + keyspaceOf(table), count, Long::sum));
        views.readCoordinatedRequests(NodeLocalTables.RequestKind.WRITE)
                .forEach((table, count) -> counts.merge("Write/" + keyspaceOf(table), count, Long::sum));
        counts.put(RequestCounts.ROLE_READS, reads.getOrDefault("system_auth.roles", 0L));
        return counts;
    }

    private static String keyspaceOf(String table) {
        return table.substring(0, table.indexOf('.'));
    }

    private static RequestCounts.AuthReadSettings readAuthenticationSettings(NodeLocalTables views) {
        RequestCounts.AuthReadSettings defaults = RequestCounts.AuthReadSettings.DEFAULT;
        Map<String, Optional<String>> settings = views.readSettings();
        Function<String, Optional<String>> setting = name -> settings.getOrDefault(name, Optional.empty());
        // Cassandra reads the default role "cassandra" at QUORUM. With active cache updates it keeps rereading that
        // role after the role's last connection has closed, so the role counts as in use even without a connection.
        boolean hasActiveCacheUpdates = Stream.of("roles_cache_active_update", "credentials_cache_active_update")
                .anyMatch(name -> setting.apply(name).equals(Optional.of("true")));
        return new RequestCounts.AuthReadSettings(
                setting.apply("auth_read_consistency_level").orElse(defaults.readLevel()),
                setting.apply("auth_write_consistency_level").orElse(defaults.writeLevel()),
                hasActiveCacheUpdates || views.isConnected("cassandra"));
    }

    private static long countLogins(MBeanServerConnection beans) throws IOException, JMException {
        return readCount(beans, "type=Client,name=AuthSuccess") + readCount(beans, "type=Client,name=AuthFailure");
    }

    private static Map<String, Long> countByScope(MBeanServerConnection beans) throws IOException, JMException {
        Map<String, Long> counts = new HashMap<>();
        for (String scope : SCOPES) {
            counts.put(scope, readCount(beans, "type=ClientRequest,scope=" + scope + ",name=Latency"));
        }
        return counts;
    }

    private static long readCount(MBeanServerConnection beans, String metric) throws IOException, JMException {
        return ((Number) beans.getAttribute(StorageService.toObjectName(METRICS_DOMAIN + metric), "Count")).longValue();
    }
}
