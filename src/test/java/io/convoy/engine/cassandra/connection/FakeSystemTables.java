package io.convoy.engine.cassandra.connection;

import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.google.common.net.InetAddresses;
import io.convoy.migration.plan.model.Replication;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The system tables of one node of a {@link FakeRing}. A query returns all columns, whichever it selects. */
record FakeSystemTables(FakeRing ring, FakeRing.Node node) {

    private static final Pattern SYSTEM_TABLE = Pattern.compile("^SELECT .* FROM (system\\w*\\.\\w+)");
    private static final List<String> KEY_COLUMNS = List.of("keyspace_name", "table_name");
    private static final UUID ID = new UUID(0, 1);

    List<Map<String, Object>> execute(String statement, List<Object> keys) {
        if (!statement.startsWith("SELECT")) {
            ring.changes.add(statement);
            return List.of();
        }
        Matcher table = SYSTEM_TABLE.matcher(statement);
        if (!table.find()) {
            throw new DriverTimeoutException("The fake returns no rows of applications");
        }
        return listRows(table.group(1))
                .filter(row -> KEY_COLUMNS.stream()
                        .limit(keys.size())
                        .map(row::get)
                        .toList()
                        .equals(keys))
                .toList();
    }

    private Stream<Map<String, Object>> listRows(String table) {
        return switch (table) {
            case "system.local" -> Stream.of(describeNode(node));
            case "system.peers", "system.peers_v2" ->
                ring.nodes.stream().filter(peer -> !peer.equals(node)).map(this::describeNode);
            case "system_schema.keyspaces" ->
                ring.keyspaces.entrySet().stream()
                        .map(keyspace ->
                                Map.of("keyspace_name", keyspace.getKey(), "replication", toMap(keyspace.getValue())));
            case "system_schema.tables", "system_schema.columns", "system_views.disk_usage" ->
                Stream.concat(describeTables(0), describeFurtherTables());
            case "system_schema.views", "system.built_views" ->
                ring.hasView
                        ? Stream.of(Map.of("keyspace_name", "shop", "view_name", "by_day", "gc_grace_seconds", 864_000))
                        : Stream.empty();
            case "system_views.settings" ->
                node.settings.entrySet().stream()
                        .map(setting -> Map.of("name", setting.getKey(), "value", setting.getValue()));
            case "system_views.coordinator_write_latency" -> describeTables(node.writes);
            case "system_views.coordinator_read_latency" -> describeTables(node.reads);
            case "system_views.coordinator_scan_latency" -> describeTables(0);
            case "system_views.pending_hints" ->
                Stream.of(ring.getHintTarget(node))
                        .filter(target -> node.pendingHints > 0)
                        .map(target -> Map.of("address", "/" + target.address, "dc", target.datacenter));
            case "system_views.clients" ->
                Stream.concat(
                        Stream.of(describeClient("convoy", CqlSessions.APPLICATION_NAME)),
                        node.connectedRoles.stream().map(role -> describeClient(role, role)));
            case "system_views.streaming", "system_views.repairs" -> Stream.empty();
            default -> throw new AssertionError("The fake has no table " + table);
        };
    }

    private Map<String, Object> describeNode(FakeRing.Node member) {
        Map<String, Object> row = new HashMap<>(Map.of(
                "cluster_name",
                "orders",
                "partitioner",
                "org.apache.cassandra.dht.Murmur3Partitioner",
                "host_id",
                member.hostId(),
                "data_center",
                member.datacenter,
                "rack",
                member.rack,
                "release_version",
                ring.version,
                "schema_version",
                ID,
                "tokens",
                IntStream.range(0, ring.tokensPerNode)
                        .mapToObj(index -> member.token() + (index == 0 ? "" : index))
                        .collect(Collectors.toSet())));
        row.put("truncated_at", Map.of(ID, ByteBuffer.allocate(20).putLong(12, ring.truncatedMillis)));
        member.storageId.ifPresent(id -> row.put("stored_at", id));
        Stream.of("peer", "broadcast_address", "rpc_address", "native_address")
                .forEach(column -> row.put(column, InetAddresses.forString(member.address)));
        return row;
    }

    /** Describes each table, its only column and its request count. Only {@code shop} has requests. */
    private Stream<Map<String, Object>> describeTables(long requests) {
        return ring.keyspaces.keySet().stream()
                .map(keyspace -> Map.ofEntries(
                        Map.entry("keyspace_name", keyspace),
                        Map.entry("table_name", "rows"),
                        Map.entry("id", ID),
                        Map.entry("mebibytes", ring.mebibytesOfRows),
                        Map.entry("gc_grace_seconds", 864_000),
                        Map.entry("flags", ring.hasCounters ? Set.of("compound", "counter") : Set.of("compound")),
                        Map.entry("column_name", "id"),
                        Map.entry("kind", "partition_key"),
                        Map.entry("position", 0),
                        Map.entry("type", "int"),
                        Map.entry("clustering_order", "none"),
                        Map.entry("count", keyspace.equals("shop") ? requests : 0L)));
    }

    private static Map<String, Object> describeClient(String role, String application) {
        return Map.of(
                "address",
                InetAddresses.forString("127.0.9.1"),
                "port",
                50_000,
                "connection_stage",
                "ready",
                "username",
                role,
                "request_count",
                3L,
                "client_options",
                Map.of("APPLICATION_NAME", application));
    }

    private static Map<String, String> toMap(Replication replication) {
        Map<String, String> options = new HashMap<>(Map.of("class", replication.strategy()));
        replication.factors().forEach((datacenter, factor) -> options.put(datacenter, factor.toString()));
        return options;
    }

    private Stream<Map<String, Object>> describeFurtherTables() {
        return ring.furtherTables.entrySet().stream().map(table -> {
            Map<String, Object> row =
                    new HashMap<>(describeTables(0).findFirst().orElseThrow());
            row.putAll(Map.of(
                    "keyspace_name",
                    "shop",
                    "table_name",
                    table.getKey(),
                    "gc_grace_seconds",
                    table.getValue(),
                    "mebibytes",
                    0L));
            return row;
        });
    }
}
