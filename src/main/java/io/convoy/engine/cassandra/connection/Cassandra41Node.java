package io.convoy.engine.cassandra.connection;

import com.datastax.oss.driver.api.core.cql.Row;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.model.TokenRange;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;

/**
 * A node of Cassandra 4.1 or 5.0, which reports nearly everything in virtual tables. The classes for older versions
 * extend this one and replace what their version lacks.
 */
class Cassandra41Node implements NodeCapabilities {
    static final String INDEX_BUILD_TASK = "secondary index build";
    static final String VERIFY_TASK = "verify";

    static final ObjectName STREAM_MANAGER = StorageService.toObjectName("org.apache.cassandra.net:type=StreamManager");
    private static final String SELECT_STREAMS = "SELECT * FROM system_views.streaming";

    /** An idle node is asked for this time-based id, so that callers still learn whether it answers CQL. */
    private static final String UNUSED_PLAN_ID = "00000000-0000-1000-8000-000000000000";

    final NodeAccess node;
    final StorageService storageService;

    Cassandra41Node(NodeAccess node) {
        this.node = node;
        this.storageService = new StorageService(node.jmx());
    }

    final List<Row> query(String query, Object... values) {
        return node.cql().get().queryRows(query, values);
    }

    final List<Row> queryRequired(String query) {
        return node.cql().get().queryRequiredRows(query);
    }

    @Override
    public final boolean has(NodeFeature feature) {
        return node.version().has(feature);
    }

    @Override
    public List<StreamPlan> readStreams() {
        return query(SELECT_STREAMS).stream().map(StreamPlan::of).toList();
    }

    @Override
    public List<StreamPlan> readRunningStreams() {
        return findCurrentPlanIds().flatMap(this::findStreams).orElseGet(this::readStreams).stream()
                .filter(StreamPlan::isRunning)
                .toList();
    }

    /** Takes only the ids from JMX, which knows neither a stream's initiator nor its start. */
    private Optional<List<String>> findCurrentPlanIds() {
        try {
            return Optional.of(readCurrentStreams()
                    .map(stream ->
                            UUID.fromString((String) stream.get("planId")).toString())
                    .distinct()
                    .toList());
        } catch (UnreachableException | NodeRefusedException e) {
            // The JMX login may lack the right to this MBean, or its list of files may be too large.
            return Optional.empty();
        }
    }

    /** Returns empty unless the node finds every stream by its id. */
    private Optional<List<StreamPlan>> findStreams(List<String> ids) {
        try {
            List<Row> rows = query(SELECT_STREAMS + " WHERE id IN ("
                    + (ids.isEmpty() ? UNUSED_PLAN_ID : String.join(", ", ids)) + ")");
            return rows.size() < ids.size()
                    ? Optional.empty()
                    : Optional.of(rows.stream().map(StreamPlan::of).toList());
        } catch (NodeRefusedException e) {
            return Optional.empty();
        }
    }

    final Stream<CompositeData> readCurrentStreams() {
        Set<?> streams = (Set<?>) node.jmx().call(beans -> beans.getAttribute(STREAM_MANAGER, "CurrentStreams"));
        return streams.stream().map(CompositeData.class::cast);
    }

    String availableRangesTable() {
        return "system.available_ranges_v2";
    }

    Stream<String> availableRangesColumns() {
        return Stream.of("full_ranges", "transient_ranges");
    }

    @Override
    public final Map<String, Set<TokenRange>> readAvailableRanges() {
        return toAvailableRanges(query("SELECT * FROM " + availableRangesTable()));
    }

    @Override
    public final Set<TokenRange> readAvailableRanges(String keyspace) {
        return toAvailableRanges(
                        query("SELECT * FROM " + availableRangesTable() + " WHERE keyspace_name = ?", keyspace))
                .getOrDefault(keyspace, Set.of());
    }

    private Map<String, Set<TokenRange>> toAvailableRanges(List<Row> rows) {
        Map<String, Set<TokenRange>> rangesByKeyspace = new HashMap<>();
        for (Row row : rows) {
            Set<TokenRange> ranges = availableRangesColumns()
                    .flatMap(column -> readBlobs(row, column).stream())
                    .map(TokenRange::decode)
                    .collect(Collectors.toSet());
            rangesByKeyspace.put(Objects.requireNonNull(row.getString("keyspace_name")), ranges);
        }
        return rangesByKeyspace;
    }

    private static Set<ByteBuffer> readBlobs(Row row, String column) {
        return Objects.requireNonNullElse(row.getSet(column, ByteBuffer.class), Set.of());
    }

    @Override
    public final void deleteAvailableRanges(String keyspace) {
        // TRUNCATE must not be used, because it would also clear the record on all other nodes.
        query("DELETE FROM " + availableRangesTable() + " WHERE keyspace_name = ?", keyspace);
    }

    @Override
    public final Instant readClock() {
        return Objects.requireNonNull(query("SELECT toTimestamp(now()) AS now FROM system.local")
                .get(0)
                .getInstant("now"));
    }

    @Override
    public final boolean isBuildingIndexes(String keyspace) {
        return listKeyspacesWithTask(INDEX_BUILD_TASK).contains(keyspace);
    }

    @Override
    public final boolean isVerifyingFiles() {
        return !listKeyspacesWithTask(VERIFY_TASK).isEmpty();
    }

    /** Returns the keyspaces on whose SSTables the node is running a task of this kind. */
    List<String> listKeyspacesWithTask(String kind) {
        return query("SELECT keyspace_name, kind FROM system_views.sstable_tasks").stream()
                .filter(row -> kind.equalsIgnoreCase(row.getString("kind")))
                .map(row -> String.valueOf(row.getString("keyspace_name")))
                .toList();
    }

    @Override
    public Future<Integer> startFileVerification(String keyspace) {
        // With all six flags off, the check neither changes a repair status nor triggers the disk failure policy.
        return storageService.startVerify(6, keyspace);
    }

    @Override
    public Map<String, Optional<String>> readSettings() {
        return queryRequired("SELECT name, value FROM system_views.settings").stream()
                .collect(Collectors.toMap(
                        row -> String.valueOf(row.getString("name")),
                        row -> Optional.ofNullable(row.getString("value"))));
    }

    @Override
    public Map<String, ByteSize> readDiskUsage() {
        // The view rounds each table to whole mebibytes.
        return query("SELECT keyspace_name, mebibytes FROM system_views.disk_usage").stream()
                .collect(Collectors.toMap(
                        row -> String.valueOf(row.getString("keyspace_name")),
                        row -> new ByteSize(row.getLong("mebibytes") << 20),
                        ByteSize::plus));
    }

    @Override
    public List<ClientRow> readClients() {
        // A connection that has not logged in, such as a TCP health check, cannot send queries.
        // The view always lists the connection that queries it.
        return queryRequired("SELECT * FROM system_views.clients").stream()
                .filter(row -> "ready".equals(row.getString("connection_stage")))
                .map(ClientRow::of)
                .filter(client -> !client.isConvoy())
                .toList();
    }

    @Override
    public final int countConnections() {
        return (int) NodeMetrics.readGauge(node.jmx(), "type=Client,name=connectedNativeClients");
    }

    @Override
    public boolean mayBeConnected(String role) {
        return query("SELECT username FROM system_views.clients").stream()
                .anyMatch(row -> role.equals(row.getString("username")));
    }

    @Override
    public Map<String, Long> readCoordinatedRequests(RequestKind kind) {
        String view = "coordinator_" + kind.name().toLowerCase(Locale.ROOT) + "_latency";
        // The view has a row for every table, including the system tables.
        return queryRequired("SELECT keyspace_name, table_name, count FROM system_views." + view).stream()
                .filter(row -> row.getLong("count") > 0)
                .collect(Collectors.toMap(
                        row -> row.getString("keyspace_name") + "." + row.getString("table_name"),
                        row -> row.getLong("count"),
                        Long::sum));
    }

    @Override
    public Map<String, Long> readWriteCounters() {
        Map<String, Long> counters = new HashMap<>();
        readCoordinatedRequests(RequestKind.WRITE)
                .forEach((table, count) -> counters.merge(table.substring(0, table.indexOf('.')), count, Long::sum));
        return counters;
    }

    @Override
    public Set<String> readHintTargetsOutside(String datacenter) {
        // Hints for a replaced node are ignored: they have no address, are never delivered, and expire after days.
        return query("SELECT address, dc FROM system_views.pending_hints").stream()
                .filter(row -> !row.isNull("address") && !datacenter.equals(row.getString("dc")))
                .map(row -> String.valueOf(row.getObject("address")).replace("/", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public int startRepair(String keyspace, Map<String, String> options) {
        return storageService.startRepair(keyspace, options);
    }

    @Override
    public List<String> readRepairStatus(int command) {
        return storageService.readRepairStatus(command);
    }

    @Override
    public List<String> listRepairingKeyspaces() {
        return query("SELECT keyspace_name, completed FROM system_views.repairs").stream()
                .filter(row -> !row.getBoolean("completed"))
                .map(row -> String.valueOf(row.getString("keyspace_name")))
                .distinct()
                .toList();
    }

    @Override
    public Future<Optional<String>> startDecommission(boolean force, String datacenter, DeletionProof proof) {
        return storageService.startDecommission(Optional.of(force), datacenter, proof);
    }
}
