package io.convoy.cassandra.model;

import io.convoy.plan.model.Replication;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** A keyspace of whatever strategy, but for those that Cassandra keeps for each node alone. */
public record Keyspace(String name, Replication replication, List<Table> tables) {

    /** Holds the roles: without it nobody can log in. */
    public static final String SYSTEM_AUTH = "system_auth";

    /**
     * One table.
     *
     * @param gcGraceSeconds how long its tombstones are kept
     * @param captured whether changes are written for others to read (CDC)
     * @param view whether Cassandra itself fills it from another one (a materialized view)
     */
    public record Table(String name, long gcGraceSeconds, boolean captured, boolean view) {}

    public Keyspace {
        tables = List.copyOf(tables);
    }

    /** The names of its materialized views. */
    public List<String> views() {
        return tables.stream().filter(Table::view).map(Table::name).sorted().toList();
    }

    /** Views get their writes in a way of their own, and a hint lives no longer than deletions do. */
    public boolean mayLoseHints() {
        return !views().isEmpty() || hasShortLivedHints();
    }

    /** Tells whether a table's gc_grace_seconds lets its hints expire within a day. */
    public boolean hasShortLivedHints() {
        return tables.stream()
                .anyMatch(table -> table.gcGraceSeconds() < Duration.ofDays(1).toSeconds());
    }

    /** Whether Cassandra keeps this keyspace for itself, replicated or not. */
    public static boolean isSystem(String name) {
        return name.equals("system") || name.startsWith("system_");
    }

    public boolean isSystem() {
        return name.startsWith("system_");
    }

    /** Cassandra's own, Reaper's and Stargate's: k8ssandra-operator replicates them to all its datacenters, and puts back what others change. */
    public static boolean isKeptByOperators(String name) {
        return Set.of(SYSTEM_AUTH, "system_distributed", "system_traces", "reaper_db", "data_endpoint_auth")
                .contains(name);
    }
}
