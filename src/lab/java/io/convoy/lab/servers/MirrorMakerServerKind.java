package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerSoftware;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Defines how the lab runs MirrorMaker 2 as a dedicated process, which copies topics from one Kafka cluster to another.
 */
record MirrorMakerServerKind() implements ServerKind {

    /** The port of the internal REST API, which MirrorMaker opens as soon as it is running. */
    static final int REST_PORT = 8083;

    @Override
    public String software() {
        return "mirror-maker";
    }

    @Override
    public String displayName() {
        return "MirrorMaker";
    }

    @Override
    public ServerArtifact artifactOf(String version) {
        return ServerArtifact.forMirrorMaker(version);
    }

    @Override
    public Class<?> launcherClass() {
        return MainStarter.class;
    }

    @Override
    public List<Integer> ports() {
        return List.of(REST_PORT);
    }

    @Override
    public List<String> contactAddresses(Map<String, String> settings) {
        return List.of();
    }

    /**
     * Returns empty, so that no standalone process is run to create a JVM class data sharing archive. MirrorMaker
     * cannot run without two Kafka clusters.
     */
    @Override
    public Optional<Map<String, String>> standaloneSettings(String address) {
        return Optional.empty();
    }

    @Override
    public ServerCommand prepareCommand(
            NodeDescription node, LabNodeDirectory directory, ServerSoftware software, List<String> archiveOptions) {
        return new MirrorMakerCommandLine(node, directory, software).prepare();
    }

    @Override
    public ServerProbe createProbe(NodeDescription node) {
        return new OpenPortProbe(new Endpoint(node.address(), REST_PORT));
    }

    /** Returns empty, because the lab's MirrorMaker processes do not form a cluster. */
    @Override
    public Optional<String> findMembershipProblem(List<NodeDescription> nodes) {
        return Optional.empty();
    }

    private record OpenPortProbe(Endpoint endpoint) implements ServerProbe {

        @Override
        public boolean isReady() {
            return describeStartup().isEmpty();
        }

        @Override
        public Optional<String> describeStartup() {
            return LoopbackAddresses.describeIfNotListening(endpoint);
        }
    }
}
