package io.convoy.manual;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs Kafka's VerifiableProducer and a librdkafka producer and consumer with the same bootstrap servers. Each prints
 * one line of JSON per event.
 *
 * @param generation the prefix of the values that these clients produce
 */
record ClicksClients(OperatorShell shell, int generation) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> CLIENTS = List.of("java", "librdkafka");
    private static final String ACKNOWLEDGED_EVENT = "producer_send_success";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Starts the clients, and returns when both producers have written a record. */
    static ClicksClients start(OperatorShell shell, List<String> brokers, int generation) {
        shell.run("\"$TEST_SCRIPTS/kafka/start-clients\" " + ClicksData.bootstrapServers(brokers) + " " + generation);
        ClicksClients clients = new ClicksClients(shell, generation);
        clients.awaitMoreWrites();
        return clients;
    }

    void awaitMoreWrites() {
        for (String client : CLIENTS) {
            long countBefore = readValues(client, ACKNOWLEDGED_EVENT).count();
            await("writes of " + client + "-" + generation)
                    .atMost(TIMEOUT)
                    .until(() -> readValues(client, ACKNOWLEDGED_EVENT).count() > countBefore);
        }
    }

    /** Stops the clients once the group has consumed all that these and their predecessors have written so far. */
    void stopWhenConsumed(ClicksClients predecessors) {
        Set<String> writtenValues = new HashSet<>(acknowledgedValues());
        writtenValues.addAll(predecessors.acknowledgedValues());
        await("the group to consume every acknowledged record").atMost(TIMEOUT).until(() -> Stream.of(
                        predecessors, this)
                .flatMap(clients -> clients.readValues("librdkafka", "consumed"))
                .collect(Collectors.toSet())
                .containsAll(writtenValues));
        stop();
    }

    /** Stops the clients. The producers flush before they exit. */
    void stop() {
        KafkaHosts hosts = new KafkaHosts(shell);
        CLIENTS.forEach(client -> hosts.stop(client + "-" + generation));
    }

    List<String> acknowledgedValues() {
        return CLIENTS.stream()
                .flatMap(client -> readValues(client, ACKNOWLEDGED_EVENT))
                .toList();
    }

    List<JsonNode> readErrors() {
        return CLIENTS.stream()
                .flatMap(this::readEvents)
                .filter(event -> event.path("name").asText().endsWith("_error"))
                // VerifiableProducer's shutdown hook can close the producer under a last send.
                .filter(event -> !event.path("message").asText().matches("(?i).*producer (has been )?closed.*"))
                .toList();
    }

    private Stream<String> readValues(String client, String eventName) {
        return readEvents(client)
                .filter(event -> event.path("name").asText().equals(eventName))
                .map(event -> event.path("value").asText());
    }

    /** Returns the client's events, without a last line that the client is still writing. */
    private Stream<JsonNode> readEvents(String client) {
        Path file = shell.root().resolve("clients").resolve(client + "-" + generation + ".out");
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            List<JsonNode> events = new ArrayList<>();
            for (String line :
                    text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
                events.add(JSON.readTree(line));
            }
            return events.stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
