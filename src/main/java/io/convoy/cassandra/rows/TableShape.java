package io.convoy.cassandra.rows;

import com.datastax.oss.driver.api.core.cql.Row;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.model.CassandraVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The columns of a table and their positions in a row that was read: first the token, then the primary key, then all
 * other columns.
 *
 * @param name the table's name, qualified with its keyspace
 * @param partitionKey the names of the partition key columns, in order
 * @param clustering the clustering columns, in order
 */
record TableShape(
        String name,
        List<String> partitionKey,
        List<Clustering> clustering,
        List<DataColumn> shared,
        List<DataColumn> own) {

    /** The name and sort order of a clustering column. */
    record Clustering(String name, boolean descending) {}

    TableShape {
        partitionKey = List.copyOf(partitionKey);
        clustering = List.copyOf(clustering);
        shared = List.copyOf(shared);
        own = List.copyOf(own);
    }

    /** Reads the layout from the node's schema, or returns empty if the table has been dropped. */
    static Optional<TableShape> read(CqlNode node, String keyspace, String table) {
        String version = Objects.requireNonNull(
                node.rows("SELECT release_version FROM system.local").get(0).getString("release_version"));
        List<ColumnKind> columns = node
                .rows("SELECT * FROM system_schema.columns WHERE keyspace_name = ? AND table_name = ?", keyspace, table)
                .stream()
                .sorted(Comparator.comparing(TableShape::position))
                .map(TableShape::kind)
                .toList();
        return columns.isEmpty()
                ? Optional.empty()
                : Optional.of(of(
                        keyspace + "." + table,
                        isStaticCompact(node, keyspace, table) ? listDeclared(columns) : columns,
                        CassandraVersion.parse(version)));
    }

    /** Returns whether the table has COMPACT STORAGE and no clustering column. */
    private static boolean isStaticCompact(CqlNode node, String keyspace, String table) {
        return node
                .rows(
                        "SELECT flags FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ?",
                        keyspace,
                        table)
                .stream()
                .map(row -> Objects.requireNonNull(row.getSet("flags", String.class)))
                .anyMatch(flags -> Collections.disjoint(flags, Set.of("compound", "dense", "super")));
    }

    /**
     * Returns the columns of a static compact table as they were declared. The schema lists them as static, along with
     * a clustering column and a value column that CQL hides.
     */
    private static List<ColumnKind> listDeclared(List<ColumnKind> columns) {
        return columns.stream()
                .filter(column -> column.is("partition_key") || column.is("static"))
                .map(column ->
                        column.is("static") ? new ColumnKind(column.name(), "regular", column.type(), false) : column)
                .toList();
    }

    private static String position(Row row) {
        return "%03d %s".formatted(row.getInt("position") + 1, row.getString("column_name"));
    }

    private static ColumnKind kind(Row row) {
        return new ColumnKind(
                Objects.requireNonNull(row.getString("column_name")),
                Objects.requireNonNull(row.getString("kind")),
                Objects.requireNonNull(row.getString("type")),
                "desc".equalsIgnoreCase(row.getString("clustering_order")));
    }

    static TableShape of(String name, List<ColumnKind> columns, CassandraVersion version) {
        List<String> partitionKey = columns.stream()
                .filter(column -> column.is("partition_key"))
                .map(ColumnKind::name)
                .toList();
        List<Clustering> clustering = columns.stream()
                .filter(column -> column.is("clustering"))
                .map(column -> new Clustering(column.name(), column.descending()))
                .toList();
        int place = 1 + partitionKey.size() + clustering.size();
        List<DataColumn> shared = data(columns, "static", place, version);
        List<DataColumn> own = data(columns, "regular", place + width(shared), version);
        return new TableShape(name, partitionKey, clustering, shared, own);
    }

    private static List<DataColumn> data(List<ColumnKind> columns, String kind, int from, CassandraVersion version) {
        List<DataColumn> data = new ArrayList<>();
        for (ColumnKind column : columns) {
            if (column.is(kind) && column.hasValue()) {
                data.add(column.at(from + width(data), version));
            }
        }
        return data;
    }

    private static int width(List<DataColumn> columns) {
        return columns.stream().mapToInt(DataColumn::width).sum();
    }

    boolean hasShared() {
        return !shared.isEmpty();
    }

    boolean isClustered() {
        return !clustering.isEmpty();
    }

    List<DataColumn> columns(boolean ofPartition) {
        return ofPartition ? shared : own;
    }

    boolean samePartition(RowValues one, RowValues other) {
        return same(one, other, 0, 1 + partitionKey.size());
    }

    boolean sameRow(RowValues one, RowValues other) {
        int from = 1 + partitionKey.size();
        return same(one, other, from, from + clustering.size());
    }

    private static boolean same(RowValues one, RowValues other, int from, int until) {
        for (int place = from; place < until; place++) {
            if (!Objects.equals(one.at(place), other.at(place))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the row is the placeholder of a partition that has only static columns. */
    boolean isWithoutRow(RowValues row) {
        return isClustered() && row.at(1 + partitionKey.size()) == null;
    }

    /** Compares the partitions of two rows in the order in which Cassandra returns them. */
    int order(RowValues one, RowValues other) {
        int byToken = Long.compare(token(one), token(other));
        return byToken != 0 ? byToken : partition(one).compareTo(partition(other));
    }

    long token(RowValues row) {
        ByteBuffer token = Objects.requireNonNull(row.at(0));
        return token.getLong(token.position());
    }

    PartitionKey partition(RowValues row) {
        return PartitionKey.of(IntStream.rangeClosed(1, partitionKey.size())
                .mapToObj(place -> Objects.requireNonNull(row.at(place)))
                .toList());
    }

    RowKey key(RowPair pair) {
        RowValues row = pair.any();
        if (pair.shared()) {
            return new RowKey(partition(row), List.of());
        }
        int from = 1 + partitionKey.size();
        return new RowKey(
                partition(row),
                IntStream.range(from, from + clustering.size())
                        .mapToObj(place -> hex(Objects.requireNonNull(row.at(place))))
                        .toList());
    }

    private static String hex(ByteBuffer value) {
        byte[] bytes = new byte[value.remaining()];
        value.duplicate().get(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
