package io.convoy.lab.servers;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Cassandra settings of the clusters that the demo and the tests start and then migrate. Nodes that a migration
 * adds do not get these settings, only those from the migration plan.
 */
public final class TestClusterSettings {

    private static final Map<String, String> SETTINGS = Map.ofEntries(
            // Cassandra has no default for the next four settings.
            Map.entry("partitioner", "org.apache.cassandra.dht.Murmur3Partitioner"),
            Map.entry("endpoint_snitch", "GossipingPropertyFileSnitch"),
            Map.entry("commitlog_sync", "periodic"),
            Map.entry("commitlog_sync_period", "10000ms"),
            // The nodes choose random tokens. With the token allocation algorithm, nodes that start together on an
            // empty ring would all choose the same ones.
            Map.entry("num_tokens", "4"),
            Map.entry("auto_bootstrap", "false"),
            Map.entry("authenticator", "PasswordAuthenticator"),
            Map.entry("authorizer", "CassandraAuthorizer"),
            // Generous timeouts keep a busy test machine from being mistaken for a dead node.
            Map.entry("phi_convict_threshold", "12"),
            Map.entry("read_request_timeout", "15000ms"),
            Map.entry("range_request_timeout", "20000ms"),
            Map.entry("cas_contention_timeout", "10000ms"),
            Map.entry("write_request_timeout", "10000ms"));

    private TestClusterSettings() {}

    /** Returns a mutable map of the settings for one node of Cassandra 4.1 or later, with password authentication enabled. */
    public static Map<String, String> of(String clusterName, List<String> seeds) {
        Map<String, String> settings = new TreeMap<>(SETTINGS);
        settings.put("cluster_name", clusterName);
        settings.put("seeds", String.join(",", seeds));
        return settings;
    }

    /** Returns a mutable map of the settings for one node, with the keys that the given Cassandra version knows. */
    public static Map<String, String> of(String version, String clusterName, List<String> seeds) {
        CassandraRelease release = CassandraRelease.of(version);
        Map<String, String> settings = release.translate(of(clusterName, seeds));
        if (release == CassandraRelease.V3_11) {
            // The cassandra.yaml that ships with 3.11 reverses these two built-in defaults.
            settings.putAll(Map.of("start_native_transport", "true", "start_rpc", "false"));
        }
        return settings;
    }
}
