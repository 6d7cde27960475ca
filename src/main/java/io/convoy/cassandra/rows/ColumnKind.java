package io.convoy.cassandra.rows;

import io.convoy.cassandra.model.CassandraVersion;

/** A column as {@code system_schema.columns} describes it. */
record ColumnKind(String name, String kind, String type, boolean descending) {

    boolean is(String wanted) {
        return kind.equals(wanted);
    }

    /**
     * Returns false for the column of type {@code empty} that old COMPACT STORAGE tables have, which never holds a
     * value.
     */
    boolean hasValue() {
        return !type.equals("empty");
    }

    DataColumn at(int place, CassandraVersion version) {
        if (isOfManyCells()) {
            return new DataColumn(name, place, version.isBefore(5, 0) ? "" : "maxwritetime", false);
        }
        return new DataColumn(name, place, "writetime", !type.equals("counter"));
    }

    /**
     * Returns whether the column is a non-frozen collection or user-defined type, whose elements are written as
     * separate cells.
     */
    private boolean isOfManyCells() {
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
