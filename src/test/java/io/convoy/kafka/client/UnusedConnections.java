package io.convoy.kafka.client;

import java.util.Map;

/** Gives handlers their {@link KafkaConnections} in tests that never ask a broker. */
public final class UnusedConnections {

    private UnusedConnections() {}

    public static KafkaConnections create() {
        return new KafkaConnections(Map.of());
    }
}
