package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a Kafka node: keys of {@code server.properties}, two that its storage is formatted with, one for JMX, and Java
 * properties where the key starts with {@code -D}.
 */
public record KafkaSettings(Map<String, String> all) {

    /** The cluster's id, for the storage. */
    public static final String CLUSTER_ID = "cluster.id";

    /**
     * {@code id@address:port:directoryId,…} of the controllers that found the quorum. Without it a controller waits as an
     * observer until somebody makes it a voter.
     */
    public static final String INITIAL_CONTROLLERS = "initial.controllers";

    /** The port on which JMX listens, on the node's own address; without it nobody listens. */
    public static final String JMX_PORT = "jmx.port";

    public static final String NODE_ID = "node.id";
    public static final String LISTENERS = "listeners";
    public static final String ROLES = "process.roles";
    public static final String BOOTSTRAP_CONTROLLERS = "controller.quorum.bootstrap.servers";
    public static final String VOTERS = "controller.quorum.voters";
    public static final String BOTH_ROLES = "broker,controller";

    /** Where brokers find ZooKeeper; a node with this setting is a broker of a cluster without controllers of its own. */
    public static final String ZOOKEEPER = "zookeeper.connect";

    /** One of the {@link #INITIAL_CONTROLLERS}, whose directory's id follows from its address. */
    public static String initialController(int nodeId, String address) {
        return "%d@%s:%s"
                .formatted(nodeId, new Endpoint(address, KafkaKind.CONTROLLER_PORT), KafkaId.derivedFrom(address));
    }

    /** Returns plain-text listeners on the usual ports for a node with these settings, of which its roles count. */
    public Map<String, String> plainListeners(String address) {
        List<String> listeners = new ArrayList<>();
        Map<String, String> settings = new TreeMap<>();
        if (isBroker()) {
            listeners.add("PLAINTEXT://" + new Endpoint(address, KafkaKind.BROKER_PORT));
        }
        if (!all.containsKey(ZOOKEEPER)) {
            settings.put("controller.listener.names", "CONTROLLER");
        }
        if (has("controller")) {
            listeners.add("CONTROLLER://" + new Endpoint(address, KafkaKind.CONTROLLER_PORT));
        }
        settings.put(LISTENERS, String.join(",", listeners));
        return settings;
    }

    boolean isBroker() {
        return has("broker");
    }

    private boolean has(String role) {
        return all.getOrDefault(ROLES, "broker").contains(role);
    }

    /** Returns the port on which the node shows that it is up: a broker's first listener, or a controller's. */
    int port() {
        String first = all.getOrDefault(LISTENERS, ":" + all.get("port"))
                .split(",", -1)[0]
                .strip();
        return first.matches(".*:\\d{1,5}") ? Integer.parseInt(first.replaceFirst(".*:", "")) : KafkaKind.BROKER_PORT;
    }

    Optional<String> find(String key) {
        return Optional.ofNullable(all.get(key));
    }

    /** Returns the settings that are not meant for the JVM. */
    Map<String, String> withoutJavaOptions() {
        Map<String, String> settings = new TreeMap<>(all);
        settings.keySet().removeIf(key -> key.equals(JMX_PORT) || key.startsWith("-D"));
        return settings;
    }
}
