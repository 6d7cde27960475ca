package io.convoy.engine.kafka.connection;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;

/** Lends out consumers of one cluster, which belong to no group and read only committed records. */
interface Consumers {

    /**
     * Runs a read, which returns whether it was complete, and returns that result.
     *
     * @param purpose reads of one purpose reuse a consumer, with its connections and cached metadata; empty for a new consumer
     */
    boolean read(Optional<String> purpose, Map<String, Object> overrides, Predicate<Consumer<byte[], byte[]>> reader);
}
