package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerSoftware;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Defines how the lab runs a voter or observer of Apache ZooKeeper 3.4 or later. */
public record ZooKeeperServerKind() implements ServerKind {

    /** The default version, which ships with Kafka 3.9 and needs no further download. */
    public static final String VERSION = "3.8.4";

    public static final int CLIENT_PORT = 2181;
    public static final String SECURE_PORT_KEY = "secureClientPort";
    static final int QUORUM_PORT = 2888;
    static final int ELECTION_PORT = 3888;

    private static final String SERVER_KEY_PREFIX = "server.";
    private static final Pattern AFTER_HOST = Pattern.compile(":.*");

    @Override
    public String software() {
        return "zookeeper";
    }

    @Override
    public String displayName() {
        return "ZooKeeper";
    }

    @Override
    public ServerArtifact artifactOf(String version) {
        return version.equals(VERSION)
                ? ServerArtifact.forKafka(ServerArtifact.LAST_KAFKA_WITH_ZOOKEEPER)
                : ServerArtifact.forZooKeeper(version);
    }

    @Override
    public Class<?> launcherClass() {
        return MainStarter.class;
    }

    @Override
    public List<Integer> ports() {
        return List.of(CLIENT_PORT, QUORUM_PORT, ELECTION_PORT);
    }

    @Override
    public List<String> contactAddresses(Map<String, String> settings) {
        return settings.entrySet().stream()
                .filter(setting -> setting.getKey().startsWith(SERVER_KEY_PREFIX))
                .flatMap(setting ->
                        Stream.of(AFTER_HOST.matcher(setting.getValue()).replaceFirst("")))
                .toList();
    }

    /**
     * Returns empty, so that no standalone server is run to create a JVM class data sharing archive. ZooKeeper starts
     * in a second without one.
     */
    @Override
    public Optional<Map<String, String>> standaloneSettings(String address) {
        return Optional.empty();
    }

    /** Returns the port for TLS if the settings have one, and otherwise the usual client port. */
    public static int clientPortOf(Map<String, String> settings) {
        return Integer.parseInt(settings.getOrDefault(SECURE_PORT_KEY, Integer.toString(CLIENT_PORT)));
    }

    /** Returns the value of the {@code server.N} setting for a voter. */
    public static String participantSpec(String address, boolean hasClientPort) {
        if (!hasClientPort) {
            return "%s:%d:%d".formatted(address, QUORUM_PORT, ELECTION_PORT);
        }
        return "%s:%d:%d:participant;%s"
                .formatted(address, QUORUM_PORT, ELECTION_PORT, new Endpoint(address, CLIENT_PORT));
    }

    @Override
    public ServerCommand prepareCommand(
            NodeDescription node, LabNodeDirectory directory, ServerSoftware software, List<String> archiveOptions) {
        return new ZooKeeperCommandLine(node, directory, software).prepare();
    }

    @Override
    public ServerProbe createProbe(NodeDescription node) {
        return LabZooKeeperProbe.of(node);
    }

    /**
     * Describes the first server that does not serve clients yet, or returns empty if all do. A server that serves
     * clients has joined the ensemble, because it does so only while it leads or follows a leader.
     */
    @Override
    public Optional<String> findMembershipProblem(List<NodeDescription> nodes) {
        return nodes.stream()
                .filter(node -> !createProbe(node).isReady())
                .map(node -> node.address() + " does not serve clients yet")
                .findFirst();
    }
}
