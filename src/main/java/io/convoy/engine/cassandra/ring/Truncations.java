package io.convoy.engine.cassandra.ring;

import com.datastax.oss.driver.api.core.cql.Row;
import io.convoy.engine.cassandra.connection.CqlNode;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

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

    public static boolean hasRecordAfter(CqlNode node, String keyspace, String table, Instant time) {
        Map<String, Long> millis = decode(
                node.queryRequiredRows("SELECT truncated_at FROM system.local").get(0));
        return node
                .queryRows(
                        "SELECT id FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ?",
                        keyspace,
                        table)
                .stream()
                .anyMatch(row -> millis.getOrDefault(String.valueOf(row.getUuid("id")), 0L) > time.toEpochMilli());
    }
}
