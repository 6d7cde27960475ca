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
    private static final String ACKNOWLEDGED = "producer_send_success";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Starts the clients, and returns when both producers have written a record. */
    static ClicksClients start(OperatorShell shell, List<String> brokers, int generation) {
        shell.run("\"$TEST_SCRIPTS/kafka/start-clients\" " + ClicksData.bootstrapServers(brokers) + " " + generation);
        ClicksClients clients = new ClicksClients(shell, generation);
        clients.awaitMoreWrites();
        return clients;
    }

    void awaitMoreWrites() {
        for (String client : CLIENTS) {
            long before = values(client, ACKNOWLEDGED).count();
            await("writes of " + client + "-" + generation)
                    .atMost(PATIENCE)
                    .until(() -> values(client, ACKNOWLEDGED).count() > before);
        }
    }

    /** Stops the clients once the group has consumed all that these and their predecessors have written so far. */
    void stopWhenConsumed(ClicksClients predecessors) {
        Set<String> written = new HashSet<>(acknowledged());
        written.addAll(predecessors.acknowledged());
        await("the group to consume every acknowledged record").atMost(PATIENCE).until(() -> Stream.of(
                        predecessors, this)
                .flatMap(clients -> clients.values("librdkafka", "consumed"))
                .collect(Collectors.toSet())
                .containsAll(written));
        stop();
    }

    /** Stops the clients. The producers flush before they exit. */
    void stop() {
        KafkaHosts hosts = new KafkaHosts(shell);
        CLIENTS.forEach(client -> hosts.stop(client + "-" + generation));
    }

    List<String> acknowledged() {
        return CLIENTS.stream().flatMap(client -> values(client, ACKNOWLEDGED)).toList();
    }

    List<JsonNode> errors() {
        return CLIENTS.stream()
                .flatMap(this::events)
                .filter(event -> event.path("name").asText().endsWith("_error"))
                // VerifiableProducer's shutdown hook can close the producer under a last send.
                .filter(event -> !event.path("message").asText().matches("(?i).*producer (has been )?closed.*"))
                .toList();
    }

    private Stream<String> values(String client, String name) {
        return events(client)
                .filter(event -> event.path("name").asText().equals(name))
                .map(event -> event.path("value").asText());
    }

    /** Returns the client's events, without a last line that the client is still writing. */
    private Stream<JsonNode> events(String client) {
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
