package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.files.NodeDirectory;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerSoftware;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Defines how the lab runs MirrorMaker 2 as a dedicated process, which copies topics from one Kafka cluster to another.
 */
record MirrorMakerKind() implements ServerKind {

    /** The port of the internal REST API, which MirrorMaker opens as soon as it is running. */
    static final int REST_PORT = 8083;

    @Override
    public String software() {
        return "mirror-maker";
    }

    @Override
    public String title() {
        return "MirrorMaker";
    }

    @Override
    public ServerArtifact artifact(String version) {
        return ServerArtifact.mirrorMaker(version);
    }

    @Override
    public Class<?> launcher() {
        return MainStarter.class;
    }

    @Override
    public List<Integer> ports() {
        return List.of(REST_PORT);
    }

    @Override
    public List<String> contacts(Map<String, String> settings) {
        return List.of();
    }

    /** Returns empty, because MirrorMaker cannot run without two Kafka clusters. */
    @Override
    public Optional<Map<String, String>> alone(String address) {
        return Optional.empty();
    }

    @Override
    public ServerCommand command(
            NodeDescription node, NodeDirectory directory, ServerSoftware software, List<String> sharing) {
        return new MirrorMakerCommand(node, directory, software).start();
    }

    @Override
    public ServerLook look(NodeDescription node) {
        return new Listening(new Endpoint(node.address(), REST_PORT));
    }

    /** Returns empty, because the lab's MirrorMaker processes do not form a cluster. */
    @Override
    public Optional<String> apart(List<NodeDescription> nodes) {
        return Optional.empty();
    }

    private record Listening(Endpoint endpoint) implements ServerLook {

        @Override
        public boolean isReady() {
            return comingUp().isEmpty();
        }

        @Override
        public Optional<String> comingUp() {
            return LoopbackAddresses.unanswered(endpoint);
        }
    }
}
