package io.convoy.engine.cassandra.model;

import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** A replicated keyspace with its tables. Keyspaces that are local to each node are not represented. */
public record Keyspace(String name, Replication replication, List<Table> tables) {

    /** The keyspace that stores the roles. Every login depends on it. */
    public static final String SYSTEM_AUTH = "system_auth";

    /**
     * One table of a keyspace.
     *
     * @param gcGraceSeconds how long the table's tombstones are kept
     * @param hasCdc whether change data capture is enabled
     * @param isView whether the table is a materialized view
     * @param hasGlobalReadRepair whether {@code read_repair_chance} is above zero, which has no effect from 4.0 on
     */
    public record Table(String name, long gcGraceSeconds, boolean hasCdc, boolean isView, boolean hasGlobalReadRepair) {

        public Table(String name, long gcGraceSeconds, boolean hasCdc, boolean isView) {
            this(name, gcGraceSeconds, hasCdc, isView, false);
        }

        /** Returns whether the table's hints expire within a day, as they do after {@code gc_grace_seconds}. */
        public boolean hasShortLivedHints() {
            return gcGraceSeconds < Duration.ofDays(1).toSeconds();
        }
    }

    public Keyspace {
        tables = List.copyOf(tables);
    }

    /** Returns the sorted names of the keyspace's materialized views. */
    public List<String> viewNames() {
        return tables.stream().filter(Table::isView).map(Table::name).sorted().toList();
    }

    /** Returns whether the name belongs to one of Cassandra's own keyspaces, replicated or not. */
    public static boolean isSystem(String name) {
        return name.equals("system") || name.startsWith("system_");
    }

    public boolean isSystem() {
        return name.startsWith("system_");
    }

    /**
     * Returns whether k8ssandra-operator manages the keyspace's replication. It replicates the keyspaces of Cassandra,
     * Reaper and Stargate to all its datacenters and reverts other changes.
     */
    public static boolean isManagedByK8ssandra(String name) {
        return Set.of(SYSTEM_AUTH, "system_distributed", "system_traces", "reaper_db", "data_endpoint_auth")
                .contains(name);
    }
}
