package io.convoy.cassandra.rows;

import io.convoy.cassandra.model.CassandraVersion;

/** A column as {@code system_schema.columns} describes it. */
record SchemaColumn(String name, String kind, String type, boolean descending) {

    boolean hasKind(String expectedKind) {
        return kind.equals(expectedKind);
    }

    /**
     * Returns false for the column of type {@code empty} that old COMPACT STORAGE tables have, which never holds a
     * value.
     */
    boolean hasValue() {
        return !type.equals("empty");
    }

    DataColumn toDataColumn(int position, CassandraVersion version) {
        if (isMultiCell()) {
            return new DataColumn(name, position, version.isBefore(5, 0) ? "" : "maxwritetime", false);
        }
        return new DataColumn(name, position, "writetime", !type.equals("counter"));
    }

    /**
     * Returns whether the column is a non-frozen collection or user-defined type, whose elements are written as
     * separate cells.
     */
    private boolean isMultiCell() {
        return type.startsWith("list<") || type.startsWith("set<") || type.startsWith("map<") || isUserDefined();
    }

    private boolean isUserDefined() {
        return !type.startsWith("frozen<")
                && !type.startsWith("tuple<")
                && !type.startsWith("vector<")
                && !type.startsWith("'")
                && !NativeTypes.ALL.contains(type);
    }
}
