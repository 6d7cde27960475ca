package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.software.ReleaseNumber;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerJava;
import io.convoy.lab.software.ServerSoftware;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Defines how local test clusters (the lab) run Apache Kafka: KRaft brokers, controllers and combined nodes, and
 * brokers in ZooKeeper mode.
 */
public record KafkaServerKind() implements ServerKind {

    public static final int BROKER_PORT = 9092;
    public static final int CONTROLLER_PORT = 9093;

    @Override
    public String software() {
        return "kafka";
    }

    @Override
    public String displayName() {
        return "Kafka";
    }

    @Override
    public ServerArtifact artifactOf(String version) {
        return ServerArtifact.forKafka(version);
    }

    @Override
    public int javaVersionOf(String version) {
        return ReleaseNumber.of(version).isBefore(4, 0)
                ? ServerJava.DEFAULT_VERSION
                : ServerJava.chooseDefaultOrLater();
    }

    @Override
    public Class<?> launcherClass() {
        return KafkaStarter.class;
    }

    @Override
    public List<Integer> ports() {
        return List.of(BROKER_PORT, CONTROLLER_PORT);
    }

    @Override
    public List<String> contactAddresses(Map<String, String> settings) {
        String servers = settings.getOrDefault(
                KafkaNodeSettings.ZOOKEEPER,
                settings.getOrDefault(
                        KafkaNodeSettings.BOOTSTRAP_CONTROLLERS, settings.getOrDefault(KafkaNodeSettings.VOTERS, "")));
        return Stream.of(servers.split("\\s*,\\s*"))
                .map(server -> server.replaceFirst("^\\d+@", "").replaceFirst(":\\d+(/.*)?$", ""))
                .toList();
    }

    /**
     * Returns the settings of a throwaway single-node cluster that is started once to create a JVM class data sharing
     * archive.
     */
    @Override
    public Optional<Map<String, String>> standaloneSettings(String address) {
        Map<String, String> settings = new TreeMap<>(Map.of(
                KafkaNodeSettings.ROLES,
                KafkaNodeSettings.BOTH_ROLES,
                KafkaNodeSettings.CLUSTER_ID,
                DeterministicKafkaIds.derivedFrom(address),
                KafkaNodeSettings.NODE_ID,
                "1",
                KafkaNodeSettings.BOOTSTRAP_CONTROLLERS,
                new Endpoint(address, CONTROLLER_PORT).toString(),
                KafkaNodeSettings.INITIAL_CONTROLLERS,
                KafkaNodeSettings.initialController(1, address)));
        settings.putAll(new KafkaNodeSettings(settings).plainListeners(address));
        return Optional.of(settings);
    }

    /** Returns whether the version has dynamic quorums, which {@link #standaloneSettings} needs. */
    @Override
    public boolean usesClassArchive(String version) {
        return !ReleaseNumber.of(version).isBefore(3, 9);
    }

    @Override
    public ServerCommand prepareCommand(
            NodeDescription node, LabNodeDirectory directory, ServerSoftware software, List<String> archiveOptions) {
        return new KafkaCommandLine(node, directory, software).prepare(archiveOptions);
    }

    @Override
    public ServerProbe createProbe(NodeDescription node) {
        return LabKafkaProbe.of(node);
    }

    /**
     * Describes why the nodes do not yet form one cluster, or returns empty once every broker reports all the given
     * brokers as registered.
     */
    @Override
    public Optional<String> findMembershipProblem(List<NodeDescription> nodes) {
        List<LabKafkaProbe> brokers = nodes.stream()
                .map(LabKafkaProbe::of)
                .filter(LabKafkaProbe::isBroker)
                .toList();
        Set<String> addresses = brokers.stream().map(LabKafkaProbe::address).collect(Collectors.toSet());
        for (LabKafkaProbe broker : brokers) {
            Set<String> visibleBrokers = broker.readBrokerAddresses();
            if (!visibleBrokers.containsAll(addresses)) {
                return Optional.of(broker.address() + " sees only " + visibleBrokers + " of " + addresses);
            }
        }
        return Optional.empty();
    }
}
