package io.convoy.lab.servers;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerJava;
import io.convoy.lab.software.ServerSoftware;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Defines how one kind of server software is downloaded, started and checked for local test clusters (the lab). */
public sealed interface ServerKind
        permits CassandraServerKind, KafkaServerKind, ZooKeeperServerKind, MirrorMakerServerKind {

    private static List<ServerKind> listAll() {
        return List.of(
                new CassandraServerKind(),
                new KafkaServerKind(),
                new ZooKeeperServerKind(),
                new MirrorMakerServerKind());
    }

    /**
     * Returns the server kind for a software name such as {@code cassandra}, or empty if that software cannot be run
     * locally.
     */
    static Optional<ServerKind> find(String software) {
        return listAll().stream()
                .filter(kind -> kind.software().equals(software))
                .findFirst();
    }

    static ServerKind of(NodeDescription node) {
        return find(node.software())
                .orElseThrow(() ->
                        new LabException("This lab runs " + describeSupportedSoftware() + ", not " + node.software()));
    }

    /** Returns the supported software names as a comma-separated list, for messages. */
    static String describeSupportedSoftware() {
        return listAll().stream().map(ServerKind::software).collect(Collectors.joining(", "));
    }

    /** Returns the name by which node specifications refer to this software, such as {@code cassandra}. */
    String software();

    /** Returns the product name for messages, such as {@code Cassandra}. */
    String displayName();

    ServerArtifact artifactOf(String version);

    /** Returns the Java version on which a version of this software runs. */
    default int javaVersionOf(String version) {
        return ServerJava.DEFAULT_VERSION;
    }

    /** Returns the main class of the server process, which runs without Convoy's class path. */
    Class<?> launcherClass();

    /** Returns the ports on which a node listens at its own address. */
    List<Integer> ports();

    /**
     * Returns the addresses, such as seeds, through which a node with these settings finds its cluster. A new node is
     * assigned a loopback address in the same range as these.
     */
    List<String> contactAddresses(Map<String, String> settings);

    /**
     * Returns the settings of a single-node cluster that is started once to create a JVM class data sharing archive,
     * which speeds up later starts. The result is empty if this software gets no archive.
     */
    Optional<Map<String, String>> standaloneSettings(String address);

    /** Returns whether a class data sharing archive is created for this version. */
    default boolean usesClassArchive(String version) {
        return true;
    }

    /**
     * Writes the node's configuration and returns the command that starts it.
     *
     * @param archiveOptions the JVM options that use a class data sharing archive, or that create one at exit
     */
    ServerCommand prepareCommand(
            NodeDescription node, LabNodeDirectory directory, ServerSoftware software, List<String> archiveOptions);

    ServerProbe createProbe(NodeDescription node);

    /** Explains why the given ready nodes do not yet form one cluster, or returns empty once they do. */
    Optional<String> findMembershipProblem(List<NodeDescription> nodes);
}
