package io.convoy.provision.files;

import io.convoy.provision.NodeOrder;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Renders the configuration files with which an unmodified server starts as its order specifies. */
public final class NodeFiles {

    private NodeFiles() {}

    /** Returns the content of each file by name. The map is empty for an order that only stops or deletes a node. */
    public static Map<String, String> render(NodeOrder order) {
        if (Set.of(NodeOrder.NODE_ID_KEY).containsAll(order.settings().keySet())) {
            return Map.of();
        }
        return new TreeMap<>(
                switch (order.software()) {
                    case "cassandra" -> CassandraFiles.render(order);
                    case "kafka", "mirror-maker" -> KafkaFiles.render(order);
                    case "zookeeper" -> ZooKeeperFiles.render(order);
                    default -> Map.<String, String>of();
                });
    }
}
