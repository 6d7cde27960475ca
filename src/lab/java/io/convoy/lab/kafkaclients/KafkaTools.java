package io.convoy.lab.kafkaclients;

import io.convoy.common.process.ShortLivedJvm;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.PortMapping;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.lab.software.ServerJarResolver;
import io.convoy.lab.software.ServerJars;
import io.convoy.lab.software.ServerJava;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Inspects a Kafka cluster with the command-line tools of its own release, independently of Convoy's client code. */
public final class KafkaTools {

    private static final Pattern REPLICAS = Pattern.compile("Replicas: ([\\d,]+)");

    private final ServerJars jars;
    private final String bootstrapServers;

    private KafkaTools(ServerJars jars, String bootstrapServers) {
        this.jars = jars;
        this.bootstrapServers = bootstrapServers;
    }

    public static KafkaTools of(String version, String bootstrapServers) {
        return new KafkaTools(
                new ServerJarResolver(LabHome.standard()).resolveJars(ServerArtifact.forKafkaTools(version)),
                bootstrapServers);
    }

    /**
     * Returns a description of each sign that a migration is incomplete: replicas outside the expected brokers, running
     * reassignments, or replication throttles.
     */
    public List<String> findMigrationLeftovers(List<Integer> expectedBrokers) {
        List<String> problems = new ArrayList<>();
        String topics = describeTopics();
        Set<Integer> unexpectedBrokers = extractNumbers(REPLICAS, topics);
        unexpectedBrokers.removeAll(expectedBrokers);
        if (!unexpectedBrokers.isEmpty()) {
            problems.add("topics --describe shows replicas on brokers " + unexpectedBrokers);
        }
        if (!listReassignments().contains("No partition reassignments found.")) {
            problems.add("reassign-partitions --list shows some");
        }
        if (topics.contains("throttled") || describeBrokerConfigs().contains("throttled")) {
            problems.add("configs --describe shows a throttle");
        }
        return problems;
    }

    public String describeTopics() {
        return runTool("org.apache.kafka.tools.TopicCommand", "--describe");
    }

    public String listReassignments() {
        return runTool("org.apache.kafka.tools.reassign.ReassignPartitionsCommand", "--list");
    }

    public String describeBrokerConfigs() {
        return runTool("kafka.admin.ConfigCommand", "--describe", "--entity-type", "brokers");
    }

    /** Returns the sorted, comma-separated ids of the voters of a KRaft cluster. */
    public String listQuorumVoters() {
        return runTool("org.apache.kafka.tools.MetadataQuorumCommand", "describe", "--replication")
                .lines()
                .filter(line -> line.contains("Leader") || line.contains("Follower"))
                .map(line -> line.split("\\s+", 2)[0])
                .sorted()
                .collect(Collectors.joining(","));
    }

    private static Set<Integer> extractNumbers(Pattern pattern, String text) {
        Set<Integer> numbers = new TreeSet<>();
        Matcher matcher = pattern.matcher(text);
        while (matcher.find()) {
            Arrays.stream(matcher.group(1).split(",")).map(Integer::valueOf).forEach(numbers::add);
        }
        return numbers;
    }

    private String runTool(String tool, String... arguments) {
        Path java = ServerJava.find(ServerJava.chooseDefaultOrLater());
        List<String> command = new ArrayList<>(List.of(java.toString(), "-Xmx128m", "-XX:-UsePerfData"));
        command.addAll(ShortLivedJvm.OPTIONS);
        command.addAll(PortMapping.inheritJvmOptions());
        command.addAll(List.of("-cp", jars.classPath(), tool, "--bootstrap-server", bootstrapServers));
        command.addAll(Arrays.asList(arguments));
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new LabException(tool + " failed: " + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }
}
