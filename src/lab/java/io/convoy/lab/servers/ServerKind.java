package io.convoy.lab.servers;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.files.NodeDirectory;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerSoftware;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** All that a lab has to know of one software: where it comes from, how it is started, and when it is there. */
public sealed interface ServerKind permits CassandraKind, KafkaKind, ZooKeeperKind, MirrorMakerKind {

    List<ServerKind> ALL = List.of(new CassandraKind(), new KafkaKind(), new ZooKeeperKind(), new MirrorMakerKind());

    /** The kind that an order names by its software; empty where the lab does not run it. */
    static Optional<ServerKind> find(String software) {
        return ALL.stream().filter(kind -> kind.software().equals(software)).findFirst();
    }

    static ServerKind of(NodeDescription node) {
        return find(node.software())
                .orElseThrow(() -> new LabException("This lab runs " + known() + ", not " + node.software()));
    }

    /** For people: {@code cassandra, kafka, zookeeper, mirror-maker}. */
    static String known() {
        return ALL.stream().map(ServerKind::software).collect(Collectors.joining(", "));
    }

    /** As an order says it. */
    String software();

    /** As people say it. */
    String title();

    ServerArtifact artifact(String version);

    /** The class that becomes the server; it runs without Convoy's class path. */
    Class<?> launcher();

    /** Where a node listens, on its own address. */
    List<Integer> ports();

    /** The addresses by which a new node finds its cluster, beside which it is to be placed. */
    List<String> contacts(Map<String, String> settings);

    /** Settings of a node that is a cluster by itself, for an archive of its classes; empty where that does not pay. */
    Optional<Map<String, String>> alone(String address);

    /**
     * Writes the node's configuration and says how to start it.
     *
     * @param sharing options by which its JVM uses an archive of classes, or makes one when it ends
     */
    ServerCommand command(NodeDescription node, NodeDirectory directory, ServerSoftware software, List<String> sharing);

    ServerLook look(NodeDescription node);

    /** Why nodes that are ready do not make one cluster yet; empty once they do. */
    Optional<String> apart(List<NodeDescription> nodes);
}
