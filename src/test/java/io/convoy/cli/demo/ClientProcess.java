package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerJarResolver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A Kafka application in a process of its own, which shuts down cleanly when its standard input ends. */
final class ClientProcess implements AutoCloseable {

    private static final int CRASH_EXIT_CODE = 70;
    private static final Path SOURCES = Path.of("src/test/resources/io/convoy/cli/demo");
    private static final ServerArtifact STREAMS = new ServerArtifact(
            "org.apache.kafka", "kafka-streams", KafkaLayout.DEFAULT_VERSION, List.of("org.slf4j:slf4j-simple:1.7.36"));

    private final Path directory;
    private final String name;
    private Optional<Process> process = Optional.empty();

    ClientProcess(Path directory, String name) {
        this.directory = directory;
        this.name = name;
    }

    /** Starts a librdkafka consumer in the group of this name, which reads at most {@code limit} records. */
    void startReader(String servers, String topic, int limit) throws IOException {
        start(
                "/usr/bin/python3",
                SOURCES.resolve("group_reader.py").toString(),
                servers,
                name,
                topic,
                String.valueOf(limit));
    }

    /** Runs such a consumer until it dies at its first record, without committing or leaving its group. */
    void crashAtFirstRecord(String servers, String topic) throws IOException, InterruptedException {
        startReader(servers, topic, -1);
        assertThat(process.orElseThrow().waitFor()).isEqualTo(CRASH_EXIT_CODE);
    }

    /** Starts the Kafka Streams application with an empty state directory. */
    void startCounter(String servers) throws IOException {
        start(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx192m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                new ServerJarResolver(LabHome.standard()).resolveJars(STREAMS).classPath(),
                SOURCES.resolve("DigitCounter.java").toString(),
                servers,
                Files.createTempDirectory(directory, name).toString());
    }

    private void start(String... command) throws IOException {
        process = Optional.of(new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(name + ".out").toFile()))
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(name + ".log").toFile()))
                .start());
    }

    void stop() throws IOException, InterruptedException {
        process.orElseThrow().getOutputStream().close();
        assertThat(process.orElseThrow().waitFor())
                .as("the exit code of " + name)
                .isZero();
    }

    /** Returns the numbers that it has printed, over all of its starts. */
    List<Integer> readNumbers() throws IOException {
        return Files.readAllLines(directory.resolve(name + ".out")).stream()
                .map(Integer::valueOf)
                .toList();
    }

    void awaitCount(int count) {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(300))
                .until(() -> readNumbers().size() >= count);
    }

    /** Asserts that the reader got the numbers of each partition without a gap, a repetition or a swap, and counts them. */
    int assertConsecutive() throws IOException {
        int[] expected = IntStream.range(0, NumberProducer.PARTITIONS).toArray();
        List<Integer> numbers = readNumbers();
        for (int number : numbers) {
            assertThat(number).isEqualTo(expected[number % expected.length]);
            expected[number % expected.length] += expected.length;
        }
        return numbers.size();
    }

    @Override
    public void close() {
        process.ifPresent(Process::destroyForcibly);
    }
}
