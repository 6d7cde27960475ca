package io.convoy.provision.files;

import io.convoy.provision.NodeOrder;
import java.util.Map;

/** Renders {@code cassandra.yaml} and {@code cassandra-rackdc.properties}. */
final class CassandraFiles {

    private CassandraFiles() {}

    static Map<String, String> of(NodeOrder order) {
        StringBuilder yaml = new StringBuilder();
        order.settings().forEach((key, value) -> yaml.append(key + ": " + value + "\n"));
        Map<String, String> placement = Map.of(
                "dc", order.placement().datacenter(), "rack", order.placement().rack());
        return Map.of("cassandra.yaml", yaml.toString(), "cassandra-rackdc.properties", PropertiesText.of(placement));
    }
}
