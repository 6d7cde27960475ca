package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a Kafka node in the lab. Besides {@code server.properties} keys, they include {@link #CLUSTER_ID} and
 * {@link #INITIAL_CONTROLLERS}, with which the storage is formatted, and {@link #JMX_PORT}. Keys that start with {@code
 * -D} are Java system properties.
 */
public record KafkaNodeSettings(Map<String, String> values) {

    /** The key of the cluster id with which the storage is formatted. */
    public static final String CLUSTER_ID = "cluster.id";

    /**
     * The setting that lists the controllers that form a new quorum. Its value has the form {@code
     * id@address:port:directoryId,…}. A controller without this setting remains an observer until it is added as a
     * voter.
     */
    public static final String INITIAL_CONTROLLERS = "initial.controllers";

    /** The key of the JMX port on the node's own address. Without it, JMX is disabled. */
    public static final String JMX_PORT = "jmx.port";

    public static final String NODE_ID = "node.id";
    public static final String LISTENERS = "listeners";
    public static final String ROLES = "process.roles";
    public static final String BOOTSTRAP_CONTROLLERS = "controller.quorum.bootstrap.servers";
    public static final String VOTERS = "controller.quorum.voters";
    public static final String BOTH_ROLES = "broker,controller";

    /** The key of the ZooKeeper connect string. A node with this setting is a broker in ZooKeeper mode. */
    public static final String ZOOKEEPER = "zookeeper.connect";

    /** Formats one entry of {@link #INITIAL_CONTROLLERS}. The directory id is derived from the address. */
    public static String initialController(int nodeId, String address) {
        return "%d@%s:%s"
                .formatted(
                        nodeId,
                        new Endpoint(address, KafkaServerKind.CONTROLLER_PORT),
                        DeterministicKafkaIds.derivedFrom(address));
    }

    /** Returns the settings for plain-text listeners on the default ports, according to this node's roles. */
    public Map<String, String> plainListeners(String address) {
        List<String> listeners = new ArrayList<>();
        Map<String, String> settings = new TreeMap<>();
        if (isBroker()) {
            listeners.add("PLAINTEXT://" + new Endpoint(address, KafkaServerKind.BROKER_PORT));
        }
        if (!values.containsKey(ZOOKEEPER)) {
            settings.put("controller.listener.names", "CONTROLLER");
        }
        if (hasRole("controller")) {
            listeners.add("CONTROLLER://" + new Endpoint(address, KafkaServerKind.CONTROLLER_PORT));
        }
        settings.put(LISTENERS, String.join(",", listeners));
        return settings;
    }

    boolean isBroker() {
        return hasRole("broker");
    }

    private boolean hasRole(String role) {
        return values.getOrDefault(ROLES, "broker").contains(role);
    }

    /** Returns the port of the node's first listener. Connecting to it shows whether the node is up. */
    int port() {
        String firstListener = values.getOrDefault(LISTENERS, ":" + values.get("port"))
                .split(",", -1)[0]
                .strip();
        return firstListener.matches(".*:\\d{1,5}")
                ? Integer.parseInt(firstListener.replaceFirst(".*:", ""))
                : KafkaServerKind.BROKER_PORT;
    }

    Optional<String> find(String key) {
        return Optional.ofNullable(values.get(key));
    }

    /** Returns the settings that are not meant for the JVM. */
    Map<String, String> withoutJavaOptions() {
        Map<String, String> settings = new TreeMap<>(values);
        settings.keySet().removeIf(key -> key.equals(JMX_PORT) || key.startsWith("-D"));
        return settings;
    }
}
