package io.convoy.engine.cassandra.ring;

import com.datastax.oss.driver.api.core.cql.Row;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.UnreachableException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the nodes' records of each table's last truncation. */
public final class Truncations {
    private Truncations() {}

    /** Returns the epoch milliseconds by table id, from a row with {@code system.local.truncated_at}. */
    public static Map<String, Long> decode(Row local) {
        Map<String, Long> millis = new HashMap<>();
        // A record is a commit log position followed by the time.
        Objects.requireNonNull(local.getMap("truncated_at", UUID.class, ByteBuffer.class))
                .forEach((id, bytes) -> millis.put(id.toString(), bytes.getLong(bytes.limit() - Long.BYTES)));
        return millis;
    }

    /** Lists the keyspace's tables that one of the nodes has truncated after the time. Every node must answer. */
    public static Set<String> listTablesAfter(
            ClusterConnections cluster,
            Collection<String> addresses,
            String keyspace,
            Instant time,
            Executor executor) {
        NodeResponses<Map<String, Long>> records =
                NodeResponses.queryAll(addresses, address -> read(cluster.cqlNode(address)), executor);
        if (!records.failures().isEmpty()) {
            throw new UnreachableException("The records of truncations cannot be read: "
                    + String.join("; ", records.failures().values()));
        }
        return selectTables(
                cluster.connectToAnyNode(), keyspace, records.results().values(), time::isBefore);
    }

    /** Lists the keyspace's tables by the time of their latest truncation. One node suffices, because a truncation needs all. */
    public static Set<String> listTables(CqlNode node, String keyspace, Predicate<Instant> time) {
        return selectTables(node, keyspace, List.of(read(node)), time);
    }

    private static Set<String> selectTables(
            CqlNode node, String keyspace, Collection<Map<String, Long>> records, Predicate<Instant> time) {
        return node.queryRequiredRows("SELECT keyspace_name, table_name, id FROM system_schema.tables").stream()
                .filter(row -> keyspace.equals(row.getString("keyspace_name")))
                .filter(row -> records.stream()
                        .map(millis -> Instant.ofEpochMilli(millis.getOrDefault(String.valueOf(row.getUuid("id")), 0L)))
                        .anyMatch(time))
                .map(row -> row.getString("table_name"))
                .collect(Collectors.toSet());
    }

    private static Map<String, Long> read(CqlNode node) {
        return decode(
                node.queryRequiredRows("SELECT truncated_at FROM system.local").get(0));
    }
}
