package io.convoy.engine.cassandra.connection;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DeletionProof;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.ObjectName;

/** A node of Cassandra 3.11, which has no virtual tables and does not keep the results of repairs. */
final class Cassandra311Node extends Cassandra40Node {
    static final ObjectName COMPACTION_MANAGER =
            StorageService.toObjectName("org.apache.cassandra.db:type=CompactionManager");

    Cassandra311Node(NodeAccess node) {
        super(node);
    }

    @Override
    String availableRangesTable() {
        return "system.available_ranges";
    }

    @Override
    Stream<String> availableRangesColumns() {
        return Stream.of("ranges");
    }

    @Override
    List<String> listKeyspacesWithTask(String kind) {
        List<?> tasks = (List<?>) node.jmx().call(beans -> beans.getAttribute(COMPACTION_MANAGER, "Compactions"));
        return tasks.stream()
                .map(task -> (Map<?, ?>) task)
                .filter(task -> task.get("taskType") instanceof String type && type.equalsIgnoreCase(kind))
                .map(task -> task.get("keyspace") instanceof String keyspace ? keyspace : "")
                .toList();
    }

    @Override
    public Future<Integer> startFileVerification(String keyspace) {
        return storageService.startVerify(1, keyspace);
    }

    @Override
    public Map<String, Optional<String>> readSettings() {
        return Cassandra311Settings.read(node.cql().get(), node.jmx());
    }

    @Override
    public Map<String, ByteSize> readDiskUsage() {
        Map<String, ByteSize> sizes = new HashMap<>();
        NodeMetrics.readAll(node.jmx(), "type=Keyspace,keyspace=*,name=TotalDiskSpaceUsed", "Value")
                .forEach((metric, bytes) ->
                        sizes.put(metric.getKeyProperty("keyspace"), new ByteSize(Math.max(0, bytes))));
        return sizes;
    }

    @Override
    public List<ClientRow> readClients() {
        return List.of();
    }

    @Override
    public boolean mayBeConnected(String role) {
        return true;
    }

    @Override
    public Map<String, Long> readCoordinatedRequests(RequestKind kind) {
        if (kind == RequestKind.WRITE) {
            return Map.of();
        }
        String name = kind == RequestKind.READ ? "CoordinatorReadLatency" : "CoordinatorScanLatency";
        Map<String, Long> counts = new HashMap<>();
        NodeMetrics.readRequired(node.jmx(), "type=Table,keyspace=*,scope=*,name=" + name, "Count")
                .forEach((metric, count) ->
                        counts.put(metric.getKeyProperty("keyspace") + "." + metric.getKeyProperty("scope"), count));
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    @Override
    public Map<String, Long> readWriteCounters() {
        long writes = RequestMetrics.readWrites(node.jmx()) + RequestMetrics.readConditionalWrites(node.jmx());
        return queryRequired("SELECT keyspace_name FROM system_schema.keyspaces").stream()
                .collect(Collectors.toMap(row -> String.valueOf(row.getString(0)), row -> writes));
    }

    @Override
    public int startRepair(String keyspace, Map<String, String> options) {
        return node.memory().repairs.startAndFollow(node.jmx(), () -> storageService.startRepair(keyspace, options));
    }

    @Override
    public List<String> readRepairStatus(int command) {
        return node.memory().repairs.findStatus(storageService.readStartMillis(), command);
    }

    @Override
    public Future<Optional<String>> startDecommission(boolean force, String datacenter, DeletionProof proof) {
        return storageService.startDecommission(Optional.empty(), datacenter, proof);
    }
}
