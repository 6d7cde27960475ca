package io.convoy.engine.cassandra.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.engine.cassandra.rows.TokenSubrange;

/** The rows of one table within one token subrange. */
record TablePart(
        String keyspace,
        String table,
        @JsonProperty("stretch") TokenSubrange subrange) implements Comparable<TablePart> {

    /** Parses the format of {@link #toString}. Jackson finds this method by its name. */
    static TablePart fromString(String text) {
        String[] parts = text.split("\\|", -1);
        return new TablePart(parts[0], parts[1], new TokenSubrange(Long.parseLong(parts[2]), Long.parseLong(parts[3])));
    }

    String qualifiedTable() {
        return keyspace + "." + table;
    }

    @Override
    public int compareTo(TablePart other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return keyspace + "|" + table + "|" + subrange.after() + "|" + subrange.until();
    }
}
