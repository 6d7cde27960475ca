package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.files.NodeDirectory;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerSoftware;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Defines how the lab runs Apache Kafka: KRaft brokers, controllers and combined nodes, and brokers in ZooKeeper mode.
 */
public record KafkaKind() implements ServerKind {

    public static final int BROKER_PORT = 9092;
    public static final int CONTROLLER_PORT = 9093;

    @Override
    public String software() {
        return "kafka";
    }

    @Override
    public String title() {
        return "Kafka";
    }

    @Override
    public ServerArtifact artifact(String version) {
        return ServerArtifact.kafka(version);
    }

    @Override
    public Class<?> launcher() {
        return KafkaStarter.class;
    }

    @Override
    public List<Integer> ports() {
        return List.of(BROKER_PORT, CONTROLLER_PORT);
    }

    @Override
    public List<String> contacts(Map<String, String> settings) {
        String servers = settings.getOrDefault(
                KafkaSettings.ZOOKEEPER, settings.getOrDefault(KafkaSettings.BOOTSTRAP_CONTROLLERS, ""));
        return Stream.of(servers.split("\\s*,\\s*"))
                .map(server -> server.replaceFirst(":\\d+(/.*)?$", ""))
                .toList();
    }

    @Override
    public Optional<Map<String, String>> alone(String address) {
        Map<String, String> settings = new TreeMap<>(Map.of(
                KafkaSettings.ROLES,
                KafkaSettings.BOTH_ROLES,
                KafkaSettings.CLUSTER_ID,
                KafkaId.derivedFrom(address),
                KafkaSettings.NODE_ID,
                "1",
                KafkaSettings.BOOTSTRAP_CONTROLLERS,
                new Endpoint(address, CONTROLLER_PORT).toString(),
                KafkaSettings.INITIAL_CONTROLLERS,
                KafkaSettings.initialController(1, address)));
        settings.putAll(new KafkaSettings(settings).plainListeners(address));
        return Optional.of(settings);
    }

    @Override
    public ServerCommand command(
            NodeDescription node, NodeDirectory directory, ServerSoftware software, List<String> sharing) {
        return new KafkaCommand(node, directory, software).sharing(sharing);
    }

    @Override
    public ServerLook look(NodeDescription node) {
        return KafkaLook.of(node);
    }

    /** Checks that every broker reports all the given brokers as registered. */
    @Override
    public Optional<String> apart(List<NodeDescription> nodes) {
        List<KafkaLook> brokers =
                nodes.stream().map(KafkaLook::of).filter(KafkaLook::isBroker).toList();
        Set<String> addresses = brokers.stream().map(KafkaLook::address).collect(Collectors.toSet());
        for (KafkaLook broker : brokers) {
            Set<String> seen = broker.brokers();
            if (!seen.containsAll(addresses)) {
                return Optional.of(broker.address() + " sees only " + seen + " of " + addresses);
            }
        }
        return Optional.empty();
    }
}
