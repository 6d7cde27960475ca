package io.convoy.lab.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.software.LoopbackDaemon;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerJars;
import io.convoy.lab.software.ServerSoftware;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CassandraCommandLineTest {

    private static final NodeDescription NODE = new NodeDescription(
            "orders",
            "orders-1",
            "dc_old",
            "r1",
            "127.11.1.1",
            "5.0.9",
            Map.of("-Dcassandra.ring_delay_ms", "5000", "num_tokens", "4"));

    @TempDir
    Path temporary;

    @Test
    void neitherTheJdksAgentNorCassandraOpensJmx() throws IOException {
        assertThat(arguments(Optional.empty()))
                .doesNotContain("-Dcom.sun.management")
                .doesNotContain("cassandra.jmx")
                .doesNotContain("reset_bootstrap_progress");
    }

    @Test
    void theServerIsStartedByTheDaemonThatOpensJmxOnTheNodesAddress() {
        ServerCommand command = CassandraCommandLine.prepare(NODE, directory(), software(Optional.empty()), List.of());

        assertThat(command.arguments())
                .containsSequence(LoopbackDaemon.class.getName(), "127.11.1.1", "7199")
                .endsWith("org.apache.cassandra.service.CassandraDaemon");
    }

    @Test
    void aNodesOwnPropertyComesAfterTheLabs() throws IOException {
        String arguments = arguments(Optional.empty());

        assertThat(arguments.indexOf("ring_delay_ms=5000")).isGreaterThan(arguments.indexOf("ring_delay_ms=2000"));
    }

    @Test
    void theClassArchiveIsUsedWhereThereIsOne() throws IOException {
        assertThat(arguments(Optional.of(Path.of("/cache/cassandra.jsa"))))
                .contains("\"-XX:SharedArchiveFile=/cache/cassandra.jsa\"");
        assertThat(arguments(Optional.empty()).replace("-XX:ArchiveRelocationMode=0", ""))
                .doesNotContain("Archive");
    }

    @Test
    void theCommandLineStaysShortEnoughToRecogniseAProcessBy() {
        ServerCommand command = CassandraCommandLine.prepare(NODE, directory(), software(Optional.empty()), List.of());

        assertThat(String.join(" ", command.arguments())).hasSizeLessThan(1_000).endsWith(".CassandraDaemon");
    }

    private String arguments(Optional<Path> classArchive) throws IOException {
        CassandraCommandLine.prepare(
                NODE,
                directory(),
                software(classArchive),
                software(classArchive).useArchiveOptions());
        return Files.readString(new LabCassandraFiles(directory()).javaArguments());
    }

    private LabNodeDirectory directory() {
        return new LabNodeDirectory(temporary.resolve("orders").resolve("orders-1"));
    }

    private static ServerSoftware software(Optional<Path> classArchive) {
        ServerJars jars = new ServerJars(ServerArtifact.forCassandra("5.0.9"), List.of(Path.of("/jars/a.jar")));
        return new ServerSoftware(jars, Path.of("/java/bin/java"), classArchive);
    }
}
