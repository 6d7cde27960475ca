package io.convoy.engine.kafka.connection;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;

/**
 * Keeps consumers open between polls, because each new one connects and logs in to the brokers again. A consumer that is in use is absent from
 * the pool, so threads never share one. After a failed read it is closed, so the next read gets current metadata and credentials.
 */
final class ConsumerPool {

    private static final Duration MAX_IDLE_TIME = Duration.ofMinutes(3);
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(200);

    private final Map<Key, IdleConsumer> idle = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    record Key(KafkaConnection connection, String purpose, Map<String, Object> overrides) {}

    private record IdleConsumer(Consumer<byte[], byte[]> consumer, long sinceNanos) {}

    ConsumerPool(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Runs a read, which returns whether it was complete, and returns that result. */
    boolean read(Key key, Supplier<Consumer<byte[], byte[]>> factory, Predicate<Consumer<byte[], byte[]>> reader) {
        Consumer<byte[], byte[]> consumer = Optional.ofNullable(idle.remove(key))
                .map(IdleConsumer::consumer)
                .orElseGet(factory);
        boolean isKept = false;
        try {
            if (!reader.test(consumer)) {
                return false;
            }
            // This drops the positions and the prefetched records.
            consumer.assign(List.of());
            isKept = idle.putIfAbsent(key, new IdleConsumer(consumer, nanoTime.getAsLong())) == null;
            return true;
        } finally {
            if (!isKept) {
                consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
            }
        }
    }

    void closeUnused() {
        closeIf(entry -> nanoTime.getAsLong() - entry.sinceNanos() > MAX_IDLE_TIME.toNanos());
    }

    void closeAll() {
        closeIf(entry -> true);
    }

    private void closeIf(Predicate<IdleConsumer> condition) {
        idle.forEach((key, entry) -> {
            if (condition.test(entry) && idle.remove(key, entry)) {
                entry.consumer().close(CloseOptions.timeout(CLOSE_TIMEOUT));
            }
        });
    }
}
