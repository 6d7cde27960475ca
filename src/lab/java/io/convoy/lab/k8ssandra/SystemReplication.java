package io.convoy.lab.k8ssandra;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Computes the replication that k8ssandra-operator enforces on system keyspaces, overwriting any other setting. */
final class SystemReplication {

    private static final int MAX_REPLICAS = 3;
    private static final Set<String> SYSTEM_KEYSPACES = Set.of(
            "system",
            "system_schema",
            "system_auth",
            "system_distributed",
            "system_traces",
            "system_views",
            "system_virtual_schema",
            "data_endpoint_auth",
            "reaper_db");

    private SystemReplication() {}

    /**
     * Returns the system keyspaces' replication factor by datacenter. The operator's own datacenters get one replica
     * per node, up to three. Every external datacenter gets three regardless of its size, and any other datacenter gets
     * none.
     *
     * @param sizes the node counts of the operator's own datacenters that are up
     */
    static Map<String, Integer> desiredFactors(Map<String, Integer> sizes, List<String> externalDatacenters) {
        Map<String, Integer> factors = new TreeMap<>();
        externalDatacenters.forEach(datacenter -> factors.put(datacenter, MAX_REPLICAS));
        sizes.forEach((datacenter, size) -> factors.put(datacenter, Math.min(MAX_REPLICAS, size)));
        return factors;
    }

    static List<String> managedKeyspaces(boolean withReaper) {
        return Stream.of("system_traces", "system_distributed", "system_auth", "reaper_db")
                .filter(keyspace -> withReaper || keyspace.startsWith("system_"))
                .toList();
    }

    static boolean isUserKeyspace(String keyspace) {
        return !SYSTEM_KEYSPACES.contains(keyspace);
    }
}
