package io.convoy.engine.kafka.leaders;

import io.convoy.engine.kafka.model.BrokerId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The new brokers under whose leadership each producer or group member has advanced. It is not tried there again. */
record ReachedBrokers(Map<String, Set<Integer>> byClient) {

    static final ReachedBrokers NONE = new ReachedBrokers(Map.of());

    /** Limits the note's size, because each start of a producer gives it a new id. Forgotten clients are tried again. */
    private static final int MAX_CLIENTS = 2_000;

    boolean contains(ClientPosition client, BrokerId broker) {
        return client.findIdentity().map(byClient::get).orElse(Set.of()).contains(broker.value());
    }

    boolean containsAny(ClientPosition client) {
        return client.findIdentity().filter(byClient::containsKey).isPresent();
    }

    ReachedBrokers with(Map<BrokerId, List<ClientPosition>> advanced, List<PartitionTrial> trials) {
        Map<String, Set<Integer>> merged = new TreeMap<>();
        byClient.forEach((client, brokers) -> merged.put(client, new TreeSet<>(brokers)));
        if (merged.size() >= MAX_CLIENTS) {
            merged.keySet()
                    .retainAll(trials.stream()
                            .flatMap(trial -> trial.tracks().stream())
                            .flatMap(track -> track.position().findIdentity().stream())
                            .collect(Collectors.toSet()));
        }
        advanced.forEach((broker, clients) -> clients.stream()
                .flatMap(client -> client.findIdentity().stream())
                .forEach(identity -> merged.computeIfAbsent(identity, unused -> new TreeSet<>())
                        .add(broker.value())));
        return new ReachedBrokers(merged);
    }
}
