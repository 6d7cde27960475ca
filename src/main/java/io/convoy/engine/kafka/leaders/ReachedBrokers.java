package io.convoy.engine.kafka.leaders;

import io.convoy.engine.kafka.model.BrokerId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The new brokers under whose leadership each producer or group has advanced. It is not tried there again. */
record ReachedBrokers(Map<String, Set<Integer>> byClient) {

    static final ReachedBrokers NONE = new ReachedBrokers(Map.of());

    /** Limits the note's size, because each start of a producer gives it a new id. Forgotten clients are tried again. */
    private static final int MAX_CLIENTS = 2_000;

    boolean contains(ClientPosition client, BrokerId broker) {
        return byClient.getOrDefault(client.name(), Set.of()).contains(broker.value());
    }

    ReachedBrokers with(Map<BrokerId, List<ClientPosition>> advanced) {
        Map<String, Set<Integer>> merged = new TreeMap<>();
        if (byClient.size() < MAX_CLIENTS) {
            byClient.forEach((client, brokers) -> merged.put(client, new TreeSet<>(brokers)));
        }
        advanced.forEach((broker, clients) -> clients.forEach(client ->
                merged.computeIfAbsent(client.name(), unused -> new TreeSet<>()).add(broker.value())));
        return new ReachedBrokers(merged);
    }
}
