package io.convoy.lab.servers;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the owners of the demo's and the tests' source clusters have configured. New nodes get only what their orders say. */
public final class TestClusterSettings {

    private static final Map<String, String> SETTINGS = Map.ofEntries(
            // Cassandra has no default for these.
            Map.entry("partitioner", "org.apache.cassandra.dht.Murmur3Partitioner"),
            Map.entry("endpoint_snitch", "GossipingPropertyFileSnitch"),
            Map.entry("commitlog_sync", "periodic"),
            Map.entry("commitlog_sync_period", "10000ms"),
            // The tokens are random: nodes that start together and allocate from an empty ring choose the same ones.
            Map.entry("num_tokens", "4"),
            Map.entry("auto_bootstrap", "false"),
            Map.entry("authenticator", "PasswordAuthenticator"),
            Map.entry("authorizer", "CassandraAuthorizer"),
            // A busy machine is slow, not dead.
            Map.entry("phi_convict_threshold", "12"),
            Map.entry("read_request_timeout", "15000ms"),
            Map.entry("range_request_timeout", "20000ms"),
            Map.entry("cas_contention_timeout", "10000ms"),
            Map.entry("write_request_timeout", "10000ms"));

    private TestClusterSettings() {}

    /** The settings of a node of a cluster with password authentication; the caller may change the map. */
    public static Map<String, String> of(String clusterName, List<String> seeds) {
        Map<String, String> settings = new TreeMap<>(SETTINGS);
        settings.put("cluster_name", clusterName);
        settings.put("seeds", String.join(",", seeds));
        return settings;
    }
}
