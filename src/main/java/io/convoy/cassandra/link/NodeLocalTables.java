package io.convoy.cassandra.link;

import com.datastax.oss.driver.api.core.cql.Row;
import io.convoy.base.ByteSize;
import io.convoy.cassandra.model.ClientDriver;
import io.convoy.cassandra.model.TokenRange;
import io.convoy.inventory.model.Endpoint;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the tables that are local to one node: its virtual tables, and the ranges that it has recorded as streamed. */
public final class NodeLocalTables {

    /** The kinds of request that a coordinator counts separately for each table. */
    public enum RequestKind {
        READ,
        SCAN,
        WRITE
    }

    private final CqlNode node;

    public NodeLocalTables(CqlNode node) {
        this.node = node;
    }

    /**
     * Returns the node's running streams and those that finished in the last few days. Cassandra versions before 4.1 do
     * not report streams.
     */
    public List<StreamPlan> readStreams() {
        return node.queryRows("SELECT * FROM system_views.streaming").stream()
                .map(StreamPlan::of)
                .toList();
    }

    /** Returns whether the node is building a secondary index of any kind in the keyspace. */
    public boolean isBuildingIndexes(String keyspace) {
        return node.queryRows("SELECT keyspace_name, kind FROM system_views.sstable_tasks").stream()
                .filter(row -> keyspace.equals(row.getString("keyspace_name")))
                .anyMatch(row -> "secondary index build".equalsIgnoreCase(row.getString("kind")));
    }

    /** Returns whether the node is verifying the checksums of SSTables, regardless of which client started that. */
    public boolean isVerifyingFiles() {
        return node.queryRows("SELECT kind FROM system_views.sstable_tasks").stream()
                .anyMatch(row -> "verify".equalsIgnoreCase(row.getString("kind")));
    }

    /**
     * Returns the rows of {@code system_views.settings}. They may contain passwords, because Cassandra 4.1 redacts
     * nothing.
     */
    public Map<String, Optional<String>> readSettings() {
        return node.queryRows("SELECT name, value FROM system_views.settings").stream()
                .collect(Collectors.toMap(
                        row -> String.valueOf(row.getString("name")),
                        row -> Optional.ofNullable(row.getString("value"))));
    }

    /**
     * Returns the client connections except Convoy's own. A connection that has not logged in, such as a TCP health
     * check, cannot send queries and is left out.
     */
    public List<ClientRow> readClients() {
        return node.queryRows("SELECT * FROM system_views.clients").stream()
                .filter(row -> "ready".equals(row.getString("connection_stage")))
                .map(ClientRow::of)
                .filter(client -> !client.isConvoy())
                .toList();
    }

    /** Returns the size of each keyspace on this node's disks. The view rounds each table down to whole mebibytes. */
    public Map<String, ByteSize> readDiskUsage() {
        return node.queryRows("SELECT keyspace_name, mebibytes FROM system_views.disk_usage").stream()
                .collect(Collectors.toMap(
                        row -> String.valueOf(row.getString("keyspace_name")),
                        row -> new ByteSize(row.getLong("mebibytes") << 20),
                        ByteSize::plus));
    }

    /**
     * Returns the nodes outside a datacenter for which this node holds hints. Hints for a replaced node are ignored:
     * they have no address, are never delivered, and expire after days.
     */
    public Set<String> readHintTargetsOutside(String datacenter) {
        return node.queryRows("SELECT address, dc FROM system_views.pending_hints").stream()
                .filter(row -> !row.isNull("address") && !datacenter.equals(row.getString("dc")))
                .map(row -> String.valueOf(row.getObject("address")).replace("/", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the keyspaces with a running repair that this node coordinates. */
    public List<String> listRepairingKeyspaces() {
        return node.queryRows("SELECT keyspace_name, completed FROM system_views.repairs").stream()
                .filter(row -> !row.getBoolean("completed"))
                .map(row -> String.valueOf(row.getString("keyspace_name")))
                .distinct()
                .toList();
    }

    /**
     * Returns the number of requests that this node has coordinated since it started, by {@code keyspace.table}. Tables
     * without requests are left out.
     */
    public Map<String, Long> readCoordinatedRequests(RequestKind kind) {
        String view = "coordinator_" + kind.name().toLowerCase(Locale.ROOT) + "_latency";
        return node.queryRows("SELECT keyspace_name, table_name, count FROM system_views." + view).stream()
                .filter(row -> row.getLong("count") > 0)
                .collect(Collectors.toMap(
                        row -> row.getString("keyspace_name") + "." + row.getString("table_name"),
                        row -> row.getLong("count"),
                        Long::sum));
    }

    /** Returns whether any connection, including Convoy's own, is logged in as this role. */
    boolean isConnected(String role) {
        return node.queryRows("SELECT username FROM system_views.clients").stream()
                .anyMatch(row -> role.equals(row.getString("username")));
    }

    /** Returns the ranges that the node has recorded as received, by keyspace. A rebuild skips these ranges. */
    public Map<String, Set<TokenRange>> readAvailableRanges() {
        Map<String, Set<TokenRange>> rangesByKeyspace = new HashMap<>();
        for (Row row : node.queryRows("SELECT * FROM system.available_ranges_v2")) {
            Set<TokenRange> ranges = Stream.of("full_ranges", "transient_ranges")
                    .flatMap(column -> readBlobs(row, column).stream())
                    .map(TokenRange::decode)
                    .collect(Collectors.toSet());
            rangesByKeyspace.put(Objects.requireNonNull(row.getString("keyspace_name")), ranges);
        }
        return rangesByKeyspace;
    }

    public Set<TokenRange> readAvailableRanges(String keyspace) {
        return readAvailableRanges().getOrDefault(keyspace, new HashSet<>());
    }

    /**
     * Deletes the node's record of a keyspace's received ranges. TRUNCATE must not be used, because it would also clear
     * the record on all other nodes.
     */
    public void deleteAvailableRanges(String keyspace) {
        node.queryRows("DELETE FROM system.available_ranges_v2 WHERE keyspace_name = ?", keyspace);
    }

    /** Returns the current time on the node's own clock. */
    public Instant readClock() {
        return Objects.requireNonNull(node.queryRows("SELECT toTimestamp(now()) AS now FROM system.local")
                .get(0)
                .getInstant("now"));
    }

    private static Set<ByteBuffer> readBlobs(Row row, String column) {
        return Objects.requireNonNullElse(row.getSet(column, ByteBuffer.class), Set.of());
    }

    /** A client connection, as one row of {@code system_views.clients} describes it. */
    public record ClientRow(
            String address, int port, String username, String driver, long requests, String application) {

        static ClientRow of(Row row) {
            // Cassandra 4.0 has no client_options column.
            Map<String, String> options = row.getColumnDefinitions().contains("client_options")
                    ? Objects.requireNonNullElse(row.getMap("client_options", String.class, String.class), Map.of())
                    : Map.of();
            return new ClientRow(
                    Objects.requireNonNull(row.getInetAddress("address")).getHostAddress(),
                    row.getInt("port"),
                    Objects.requireNonNullElse(row.getString("username"), "anonymous"),
                    Objects.requireNonNullElse(row.getString("driver_name"), ClientDriver.NO_NAME) + " "
                            + Objects.requireNonNullElse(row.getString("driver_version"), ""),
                    row.getLong("request_count"),
                    options.getOrDefault("APPLICATION_NAME", ""));
        }

        boolean isConvoy() {
            return application.equals(CqlSessions.APPLICATION_NAME);
        }

        @Override
        public String toString() {
            String applicationSuffix = application.isEmpty() ? "" : " by " + application;
            return username + "@" + new Endpoint(address, port) + " (" + driver.strip() + applicationSuffix + ")";
        }
    }
}
