package io.convoy.provision.files;

import io.convoy.provision.NodeOrder;
import java.util.Map;
import java.util.TreeMap;

/** Renders {@code zoo.cfg}, and the {@code myid} that belongs into the data directory. */
final class ZooKeeperFiles {

    private ZooKeeperFiles() {}

    static Map<String, String> of(NodeOrder order) {
        Map<String, String> settings = new TreeMap<>(order.settings());
        String id = settings.remove(NodeOrder.NUMBER);
        settings.putIfAbsent("dataDir", "/var/lib/zookeeper");
        return Map.of("zoo.cfg", PropertiesText.of(settings), "myid", id + "\n");
    }
}
