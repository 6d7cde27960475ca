package io.convoy.engine.kafka.simulation;

import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Exemption;
import io.convoy.simulation.search.Invariant;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the list of an undisturbed cutover with the clients, once Convoy has had a few samples since their restarts. */
final class ClientListInvariant {

    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(21);
    private static final int SAMPLES = 4;

    private final VirtualKafka kafka;
    private final RandomClients clients;
    private Instant sampledAt = Instant.EPOCH;
    private int restarts;
    private int samples;

    ClientListInvariant(VirtualKafka kafka, RandomClients clients) {
        this.kafka = kafka;
        this.clients = clients;
    }

    void check(String message) {
        int restartsNow = clients.all.stream()
                .mapToInt(client -> client.restarts * 2 - (isRestartHidden(client) ? 1 : 0))
                .sum();
        if (restartsNow != restarts || VirtualTime.since(sampledAt).compareTo(SAMPLE_INTERVAL) >= 0) {
            samples = restartsNow == restarts ? samples + 1 : 0;
            restarts = restartsNow;
            sampledAt = VirtualTime.now();
        }
        if (samples <= SAMPLES) {
            return;
        }
        Set<String> accused = new TreeSet<>(listNames("Not restarted", message));
        for (RandomClient client : clients.all) {
            String status = client.usesLibrdkafka ? "unknown" : "Not restarted";
            boolean isVisible = !client.isProducer || (client.isBusy() && kafka.isAtLeast("2.8"));
            if (isVisible
                    && (client.usesLibrdkafka || client.restarts == 0)
                    && !listNames(status, message).contains(nameOf(client))) {
                throw Invariant.PROTECTION.violated(
                        "client-not-listed", client.name + " is not listed as '" + status + "': " + message);
            }
            if (client.restarts == 0) {
                accused.remove(nameOf(client));
            } else if (isRestartHidden(client)) {
                clients.listFormerProducerIds(client)
                        .forEach(id -> Exemption.IDLE_PRODUCER_ID.applyIf(accused.remove("producer-id=" + id)));
            }
        }
        if (!accused.isEmpty()) {
            throw Invariant.AUTONOMY.violated("restarted-client-named", accused + " have restarted: " + message);
        }
    }

    /** Requires that no objection names a client that has restarted, or whose restart cannot be seen. */
    void checkObjections(List<StepObjection> objections) {
        for (StepObjection objection : objections) {
            if (objection.name().startsWith("client:topic=")
                    || clients.all.stream()
                            .anyMatch(client -> client.restarts > 0
                                    && Stream.of(client.name, nameOf(client))
                                            .anyMatch(name -> objection.name().equals("client:" + name)))) {
                throw Invariant.AUTONOMY.violated("correct-client-objected", objection.toString());
            }
        }
    }

    boolean isListedAsUnknown(RandomClient client, String message) {
        return listNames("unknown", message).contains(client.name);
    }

    boolean isListedAsNotRestarted(RandomClient client, String message) {
        return listNames("Not restarted", message).contains(nameOf(client));
    }

    /** Until a restarted producer writes, the brokers show only that its former id is silent. */
    private static boolean isRestartHidden(RandomClient client) {
        return client.isProducer && !client.isBusy() && client.restarts > 0 && client.sent.isEmpty();
    }

    String nameOf(RandomClient client) {
        if (client.usesLibrdkafka) {
            return "topic=" + client.topic;
        }
        return client.isProducer ? "producer-id=" + clients.getProducerId(client) : client.name;
    }

    private static List<String> listNames(String status, String message) {
        return Pattern.compile(status + ": ([^.]*)")
                .matcher(message)
                .results()
                .flatMap(names -> Pattern.compile("[, ]+").splitAsStream(names.group(1)))
                .toList();
    }
}
