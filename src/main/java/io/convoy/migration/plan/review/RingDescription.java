package io.convoy.migration.plan.review;

import java.util.List;
import java.util.Map;

/**
 * What a platform must know about a Cassandra ring to add its own nodes.
 *
 * @param datacenters the names of all old datacenters
 * @param seeds the addresses of some old nodes that are up
 * @param ownsLowestToken whether a node has the token at which computed token layouts begin
 * @param isOperatorManaged whether the old nodes are configured as cass-operator's pods are
 */
public record RingDescription(
        String clusterName,
        List<String> datacenters,
        List<ReplacedDatacenter> replaced,
        List<String> seeds,
        boolean requiresLogin,
        boolean ownsLowestToken,
        boolean isOperatorManaged) {

    /**
     * An old datacenter, with the version and the settings that its successor needs.
     *
     * @param settings the keys of {@code cassandra.yaml} as in an order: nested keys are joined by dots, and lists are JSON
     */
    public record ReplacedDatacenter(String name, int size, String version, Map<String, String> settings) {}
}
