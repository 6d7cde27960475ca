package io.convoy.engine.cassandra.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.migration.execution.notes.StepObjection;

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

    TablePart withSubrange(TokenSubrange other) {
        return new TablePart(keyspace, table, other);
    }

    static TablePart ofToken(String keyspace, String table, long token) {
        return new TablePart(keyspace, table, new TokenSubrange(token - 1, token));
    }

    /** Returns the objection whose waiver leaves only these tokens out of the comparison. */
    StepObjection toObjection(String detail) {
        return StepObjection.ofTableRange(qualifiedTable(), subrange.after(), subrange.until(), detail);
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
