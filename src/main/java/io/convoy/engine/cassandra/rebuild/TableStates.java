package io.convoy.engine.cassandra.rebuild;

import com.datastax.oss.driver.api.core.cql.Row;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Truncations;
import io.convoy.migration.execution.notes.ImmutableNote;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The id and the last truncation of each table in some keyspaces. Two readings show which tables were dropped, created
 * again or truncated in between.
 *
 * @param tables the states by {@code keyspace.table}
 * @param clockMillis the earliest time on the nodes' clocks at the first reading. Older truncations do not count, even
 *     if only a node that did not answer then has recorded them.
 */
record TableStates(Map<String, TableState> tables, long clockMillis) implements ImmutableNote {

    /**
     * The state of one table.
     *
     * @param truncatedMillis the latest truncation that any node has recorded, by that node's clock; 0 if there is none
     * @param isDropped whether the table existed at an earlier reading but not at the latest
     */
    record TableState(String id, long truncatedMillis, boolean isDropped) {}

    enum ChangeKind {
        DROPPED("dropped"),
        RECREATED("dropped and created again"),
        TRUNCATED("truncated");

        private final String description;

        ChangeKind(String description) {
            this.description = description;
        }
    }

    record TableChange(String table, ChangeKind kind) {

        String keyspace() {
            return table.substring(0, table.indexOf('.'));
        }

        String describeKind() {
            return kind.description;
        }
    }

    /** One node's {@code system.local.truncated_at} in epoch milliseconds by table id, and the time on its clock. */
    record NodeTruncations(Map<String, Long> millisByTableId, long clockMillis) {

        static NodeTruncations read(CqlNode node) {
            Row row = node.queryRows("SELECT truncated_at, toUnixTimestamp(now()) FROM system.local")
                    .get(0);
            return new NodeTruncations(Truncations.decode(row), row.getLong(1));
        }
    }

    TableStates {
        tables = Collections.unmodifiableMap(new TreeMap<>(tables));
    }

    /** Reads the applications' tables in the selected keyspaces. One node's records suffice, because a truncation needs all nodes. */
    static TableStates read(
            ClusterConnections cluster, Collection<String> addresses, Predicate<String> keyspaces, Executor executor) {
        NodeResponses<NodeTruncations> responses =
                NodeResponses.queryAll(addresses, address -> NodeTruncations.read(cluster.cqlNode(address)), executor);
        CqlNode node = cluster.connectToAnyNode();
        return of(
                readIds(node, keyspaces.and(keyspace -> !Keyspace.isSystem(keyspace))),
                responses.results().isEmpty()
                        ? List.of(NodeTruncations.read(node))
                        : responses.results().values());
    }

    /** Reads the id of each table of these keyspaces, by {@code keyspace.table}. */
    private static Map<String, String> readIds(CqlNode node, Predicate<String> keyspaces) {
        return node.queryRows("SELECT keyspace_name, table_name, id FROM system_schema.tables").stream()
                .filter(row -> keyspaces.test(row.getString(0)))
                .collect(Collectors.toMap(
                        row -> row.getString(0) + "." + row.getString(1), row -> String.valueOf(row.getUuid(2))));
    }

    /** Combines the tables' ids with the truncation records of at least one node. */
    static TableStates of(Map<String, String> idsByTable, Collection<NodeTruncations> nodes) {
        Map<String, Long> latestById = new HashMap<>();
        nodes.forEach(node -> node.millisByTableId().forEach((id, millis) -> latestById.merge(id, millis, Math::max)));
        Map<String, TableState> tables = new HashMap<>();
        idsByTable.forEach(
                (table, id) -> tables.put(table, new TableState(id, latestById.getOrDefault(id, 0L), false)));
        return new TableStates(
                tables,
                nodes.stream().mapToLong(NodeTruncations::clockMillis).min().orElseThrow());
    }

    /** Lists what has happened to the tables between this reading and a later one. Creating a table is no change. */
    List<TableChange> listChanges(TableStates later) {
        if (tables.equals(later.tables)) {
            return List.of();
        }
        List<TableChange> changes = new ArrayList<>();
        mergedWith(later).tables.forEach((table, after) -> classify(
                        tables.getOrDefault(table, new TableState(after.id(), 0, false)), after)
                .ifPresent(kind -> changes.add(new TableChange(table, kind))));
        return changes;
    }

    private Optional<ChangeKind> classify(TableState before, TableState after) {
        if (after.isDropped()) {
            return before.isDropped() ? Optional.empty() : Optional.of(ChangeKind.DROPPED);
        }
        if (before.isDropped() || !before.id().equals(after.id())) {
            return Optional.of(ChangeKind.RECREATED);
        }
        return after.truncatedMillis() > Math.max(before.truncatedMillis(), clockMillis)
                ? Optional.of(ChangeKind.TRUNCATED)
                : Optional.empty();
    }

    /** Returns the states with which the next reading is compared. They keep dropped tables and known truncations. */
    TableStates mergedWith(TableStates later) {
        if (tables.equals(later.tables)) {
            return this;
        }
        Map<String, TableState> merged = new HashMap<>();
        tables.forEach((table, state) -> merged.put(table, new TableState(state.id(), state.truncatedMillis(), true)));
        later.tables.forEach((table, state) -> merged.merge(
                table,
                state,
                (before, after) -> new TableState(
                        after.id(), Math.max(before.truncatedMillis(), after.truncatedMillis()), false)));
        return new TableStates(merged, clockMillis);
    }
}
