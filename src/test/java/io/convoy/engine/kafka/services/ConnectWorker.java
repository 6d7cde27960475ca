package io.convoy.engine.kafka.services;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.engine.kafka.twoclusters.MirrorSettings;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerJarResolver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A real Kafka Connect worker. Its source connector reads the file {@code in.txt} into a topic, and its sink writes that topic to {@code out.txt}. */
public final class ConnectWorker implements AutoCloseable {

    public static final String GROUP = "files";
    public static final String TOPIC = "lines";

    private static final String VERSION = MirrorSettings.VERSION;
    private static final ServerArtifact ARTIFACT = new ServerArtifact(
            "org.apache.kafka",
            "connect-runtime",
            VERSION,
            List.of("org.apache.kafka:connect-file:" + VERSION, "org.slf4j:slf4j-simple:1.7.36"));

    private final Path directory;
    private final String url;
    private Optional<ServiceProcess> process = Optional.empty();

    public ConnectWorker(Path directory, String address) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.url = "http://" + address + ":8084";
    }

    public String url() {
        return url;
    }

    public void start(String bootstrapServers) throws IOException {
        Path properties = Files.writeString(
                Files.createTempFile(directory, "worker", ".properties"), """
                bootstrap.servers=%s
                listeners=%s
                group.id=%s
                plugin.discovery=service_load
                key.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=org.apache.kafka.connect.storage.StringConverter
                offset.flush.interval.ms=1000
                scheduled.rebalance.max.delay.ms=0
                config.storage.topic=connect-configs
                config.storage.replication.factor=1
                offset.storage.topic=connect-offsets
                offset.storage.replication.factor=1
                offset.storage.partitions=1
                status.storage.topic=connect-status
                status.storage.replication.factor=1
                status.storage.partitions=1
                """.formatted(bootstrapServers, url, GROUP));
        String classPath =
                new ServerJarResolver(LabHome.standard()).resolveJars(ARTIFACT).classPath();
        process = Optional.of(new ServiceProcess(
                url,
                "/health",
                directory.resolve("connect.log"),
                List.of("-cp", classPath, "org.apache.kafka.connect.cli.ConnectDistributed", properties.toString())));
    }

    /** Creates the source connector in the given state, {@code RUNNING} or {@code STOPPED}. */
    public void createSource(String state) throws IOException, InterruptedException {
        createConnector("reader", state, "FileStreamSource", "topic", "in.txt");
    }

    public void createSink() throws IOException, InterruptedException {
        createConnector("writer", "RUNNING", "FileStreamSink", "topics", "out.txt");
    }

    private void createConnector(String name, String state, String type, String topicKey, String file)
            throws IOException, InterruptedException {
        process.orElseThrow()
                .post(
                        "/connectors",
                        "application/json",
                        new ObjectMapper()
                                .writeValueAsBytes(Map.of(
                                        "name",
                                        name,
                                        "initial_state",
                                        state,
                                        "config",
                                        Map.of(
                                                "connector.class",
                                                type,
                                                topicKey,
                                                TOPIC,
                                                "file",
                                                directory.resolve(file).toString()))));
    }

    /** Gives the source connector a line, and waits until the sink has written it. */
    public void passLine(String line) throws IOException {
        Files.writeString(
                directory.resolve("in.txt"), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        await().atMost(Duration.ofMinutes(3)).until(() -> readOutput().contains(line));
    }

    public List<String> readOutput() throws IOException {
        Path file = directory.resolve("out.txt");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    public void stop() {
        process.ifPresent(ServiceProcess::stop);
        process = Optional.empty();
    }

    @Override
    public void close() {
        stop();
    }
}
