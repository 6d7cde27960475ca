package io.convoy.cassandra.rebuild;

import java.util.Map;

/**
 * The step memory of a datacenter's SSTable check.
 *
 * @param lastCheckedByHostId for each node, the last keyspace in name order whose files were found intact
 */
record CheckedFiles(Map<String, String> upTo) {

    static final CheckedFiles NONE = new CheckedFiles(Map.of());

    CheckedFiles {
        upTo = Map.copyOf(upTo);
    }
}
