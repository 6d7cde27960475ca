package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.inventory.model.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;

/** The connections of one simulated process of Convoy. Its clients are chosen by their bootstrap servers. */
public final class RoutedConnections extends KafkaConnections {

    private final Function<String, Admin> admins;
    private final Function<String, Consumer<byte[], byte[]>> consumers;
    private final Function<String, Producer<byte[], byte[]>> producers;
    private final Predicate<String> isListening;

    public RoutedConnections(
            Function<String, Admin> admins,
            Function<String, Consumer<byte[], byte[]>> consumers,
            Function<String, Producer<byte[], byte[]>> producers,
            Predicate<String> isListening) {
        this.producers = producers;
        this.admins = admins;
        this.consumers = consumers;
        this.isListening = isListening;
        clearOffsetsCache();
    }

    /** The static cache would outlive a simulated process, and the next simulation uses the same topic ids. */
    private static void clearOffsetsCache() {
        try {
            for (String name : List.of("OFFSETS", "CONNECTORS")) {
                Object cache = FieldUtils.readStaticField(MirrorStateReader.class, name, true);
                ((Map<?, ?>) FieldUtils.readField(cache, "readings", true)).clear();
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    Admin openAdmin(Map<String, Object> properties) {
        return admins.apply(String.valueOf(properties.get("bootstrap.servers")));
    }

    @Override
    Consumer<byte[], byte[]> openConsumer(Map<String, Object> properties) {
        return consumers.apply(String.valueOf(properties.get("bootstrap.servers")));
    }

    @Override
    Producer<byte[], byte[]> openProducer(Map<String, Object> properties) {
        return producers.apply(String.valueOf(properties.get("bootstrap.servers")));
    }

    @Override
    public Optional<Duration> estimateRoundTrip(MigrationNodes nodes) {
        return Optional.empty();
    }

    @Override
    List<Endpoint> findOpenEndpoints(Set<Endpoint> endpoints) {
        return endpoints.stream()
                .filter(endpoint -> isListening.test(endpoint.host()))
                .toList();
    }
}
