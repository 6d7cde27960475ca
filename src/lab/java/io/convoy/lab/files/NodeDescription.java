package io.convoy.lab.files;

import io.convoy.base.ClusterName;
import io.convoy.provision.NodeOrder;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a node is, as its directory remembers it.
 *
 * @param software as its order says it
 * @param settings the software's own configuration keys, and Java properties where the key starts with {@code -D}; of
 *     Cassandra {@code seeds} too, of Kafka {@code cluster.id} and {@code initial.controllers}
 */
public record NodeDescription(
        String cluster,
        String node,
        String datacenter,
        String rack,
        String address,
        String software,
        String version,
        Map<String, String> settings) {

    public NodeDescription {
        // Labs of earlier builds did not say it.
        software = Objects.requireNonNullElse(software, "cassandra");
        settings = java.util.Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /** A Cassandra node. */
    public NodeDescription(
            String cluster,
            String node,
            String datacenter,
            String rack,
            String address,
            String version,
            Map<String, String> settings) {
        this(cluster, node, datacenter, rack, address, "cassandra", version, settings);
    }

    /** An order for this node with these settings. */
    public NodeOrder toOrder(Map<String, String> ordered) {
        return new NodeOrder(
                new ClusterName(cluster),
                node,
                new NodeOrder.Placement(datacenter, rack, Optional.empty()),
                Optional.of(address),
                software,
                version,
                ordered);
    }

    public static NodeDescription of(NodeOrder order, String address) {
        return new NodeDescription(
                order.cluster().value(),
                order.node(),
                order.placement().datacenter(),
                order.placement().rack(),
                address,
                order.software(),
                order.version(),
                order.settings());
    }
}
