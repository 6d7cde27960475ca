package io.convoy.cassandra.model;

import java.util.List;

/** A consistency level that counts the replicas of all datacenters, not only of the client's own. */
public enum CrossingLevel {
    QUORUM,
    SERIAL,
    ALL,
    EACH_QUORUM,
    ONE,
    TWO,
    THREE;

    /**
     * The keyspaces that Cassandra itself uses at this level: it looks the role {@code cassandra} up at QUORUM and writes roles at
     * EACH_QUORUM, and drivers, Convoy's too, read {@code system} and {@code system_schema} at ONE.
     */
    List<String> ownKeyspaces() {
        return switch (this) {
            case QUORUM, EACH_QUORUM -> List.of(Keyspace.SYSTEM_AUTH);
            case ONE -> List.of("system", "system_schema");
            case SERIAL, ALL, TWO, THREE -> List.of();
        };
    }
}
