package io.convoy.cassandra.model;

import java.util.Locale;

/** A family of drivers, by what it does with the nodes of other datacenters. */
public enum ClientDriver {
    GOCQL,
    /** The Rust driver of ScyllaDB, which also serves Cassandra. */
    RUST,
    /** It sends no name; older versions of gocql are among these. */
    UNNAMED,
    OTHER;

    /** Stands for the name of a driver that sends none. */
    public static final String NO_NAME = "an unknown driver";

    /** The text is {@code driver_name} of {@code system_views.clients}, optionally followed by the version. */
    public static ClientDriver of(String driver) {
        String name = driver.toLowerCase(Locale.ROOT);
        if (name.contains("gocql")) {
            return GOCQL;
        }
        if (name.contains("rust")) {
            return RUST;
        }
        return name.isBlank() || name.startsWith(NO_NAME) ? UNNAMED : OTHER;
    }

    /** Whether its default may be to connect to the nodes of all datacenters, and to send requests to all of them. */
    public boolean mayUseAllDatacenters() {
        return this != OTHER;
    }
}
