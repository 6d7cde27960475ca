package io.convoy.cassandra.model;

import io.convoy.plan.model.Replication;
import java.util.stream.Collectors;

/** Formats identifiers, string literals and replication maps for CQL statements. */
public final class Cql {

    private Cql() {}

    public static String name(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }

    public static String text(String value) {
        return "'" + value.replace("'", "''") + "'";
    }

    public static String map(Replication replication) {
        return replication.factors().entrySet().stream()
                .map(factor -> text(factor.getKey()) + ": " + factor.getValue())
                .collect(Collectors.joining(", ", "{'class': " + text(replication.strategy()) + ", ", "}"));
    }
}
