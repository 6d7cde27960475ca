package io.convoy.cassandra.rows;

import java.util.List;

/**
 * The primary key of a row.
 *
 * @param clustering the clustering values in hexadecimal; empty for a table without clustering columns and for a
 *     partition's static columns
 */
record RowKey(PartitionKey partition, List<String> clustering) implements Comparable<RowKey> {

    private static final String ROW = "/";

    RowKey {
        clustering = List.copyOf(clustering);
    }

    /** Parses the format of {@link #toString}. Jackson finds this method by its name. */
    static RowKey fromString(String text) {
        int row = text.indexOf(ROW);
        return row < 0
                ? new RowKey(PartitionKey.fromString(text), List.of())
                : new RowKey(
                        PartitionKey.fromString(text.substring(0, row)),
                        List.of(text.substring(row + 1).split("\\.", -1)));
    }

    /** Compares keys in an arbitrary but stable order. */
    @Override
    public int compareTo(RowKey other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return clustering.isEmpty() ? partition.toString() : partition + ROW + String.join(".", clustering);
    }
}
