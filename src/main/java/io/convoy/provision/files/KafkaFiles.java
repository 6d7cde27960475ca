package io.convoy.provision.files;

import io.convoy.provision.NodeOrder;
import java.util.Map;

/** Renders the files of a Kafka broker, a controller or a MirrorMaker worker. */
final class KafkaFiles {

    private KafkaFiles() {}

    static Map<String, String> of(NodeOrder order) {
        String name = order.software().equals("kafka") ? "server.properties" : "mm2.properties";
        return Map.of(name, PropertiesText.of(order.settings()));
    }
}
