package io.convoy.migration.execution.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * What the checks, the handler and the watchers of one poll share in memory. It begins empty after the poll's claim, so nothing in it is older
 * than {@link StepContext#now}.
 */
public interface PollCache {
    /** Keeps nothing, for a context that may outlive a poll. */
    PollCache NONE = HashMap::new;

    static PollCache create() {
        Map<Object, Object> values = new ConcurrentHashMap<>();
        return () -> values;
    }

    Map<Object, Object> values();

    default <T> T getOrCreate(Class<T> type, String name, Supplier<T> factory) {
        return type.cast(values().computeIfAbsent(List.of(type, name), key -> factory.get()));
    }

    default void forget(Class<?> type, String name) {
        values().remove(List.of(type, name));
    }
}
