package io.convoy.cassandra.rows;

import io.convoy.cassandra.model.Cql;
import io.convoy.cassandra.rows.TableShape.Clustering;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the CQL queries that read a table. All row queries select the same columns, in the order that {@link
 * TableRowLayout} expects.
 */
record TableStatements(TableShape shape) {

    /** Returns the query for the rows after one token and up to another, in token order. */
    String between() {
        return select() + " WHERE " + token() + " > ? AND " + token() + " <= ?";
    }

    String partition() {
        return select() + " WHERE " + equal(shape.partitionKey());
    }

    /** Returns the query for one row, identified by its full primary key. */
    String row() {
        return shape.isClustered()
                ? partition() + " AND "
                        + equal(shape.clustering().stream()
                                .map(Clustering::name)
                                .toList())
                : partition();
    }

    /**
     * Returns the query for the rows that follow a given row and share its first {@code equalColumns} clustering
     * values. The queries for all prefix lengths together return the rest of the partition.
     */
    String behind(int alike) {
        List<String> same = shape.clustering().subList(0, alike).stream()
                .map(Clustering::name)
                .toList();
        Clustering next = shape.clustering().get(alike);
        List<String> where = new ArrayList<>(List.of(equal(shape.partitionKey())));
        if (!same.isEmpty()) {
            where.add(equal(same));
        }
        where.add(Cql.name(next.name()) + (next.descending() ? " < ?" : " > ?"));
        return select() + " WHERE " + String.join(" AND ", where);
    }

    /** Returns the query for the partition keys that have a given token. There is usually only one. */
    String partitionsOfOneToken() {
        return "SELECT DISTINCT " + names(shape.partitionKey()) + from() + " WHERE " + token() + " = ?";
    }

    private String select() {
        Stream<String> key = Stream.concat(
                shape.partitionKey().stream(), shape.clustering().stream().map(Clustering::name));
        Stream<String> data =
                Stream.concat(shape.shared().stream(), shape.own().stream()).map(TableStatements::parts);
        return "SELECT " + token() + ", "
                + Stream.concat(key.map(Cql::name), data).collect(Collectors.joining(", ")) + from();
    }

    private static String parts(DataColumn column) {
        String name = Cql.name(column.name());
        return column.timed() ? name + ", " + column.clock() + "(" + name + "), ttl(" + name + ")" : name;
    }

    private String token() {
        return "token(" + names(shape.partitionKey()) + ")";
    }

    private String from() {
        int dot = shape.name().indexOf('.');
        return " FROM " + Cql.name(shape.name().substring(0, dot)) + "."
                + Cql.name(shape.name().substring(dot + 1));
    }

    private static String equal(List<String> columns) {
        return columns.stream().map(column -> Cql.name(column) + " = ?").collect(Collectors.joining(" AND "));
    }

    private static String names(List<String> columns) {
        return columns.stream().map(Cql::name).collect(Collectors.joining(", "));
    }
}
