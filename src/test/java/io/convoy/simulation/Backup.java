package io.convoy.simulation;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A copy of the in-memory stores' fields. Maps, lists and sets are copied deeply; other values are shared. */
public final class Backup {

    private record Saved(
            Object store, Field field, @Nullable Object value) {}

    final Instant takenAt = VirtualTime.now();

    private final List<Saved> fields = new ArrayList<>();

    Backup(Collection<Object> stores) {
        try {
            for (Object store : stores) {
                for (Field field : store.getClass().getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        field.setAccessible(true);
                        fields.add(new Saved(store, field, copy(field.get(store))));
                    }
                }
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    void restore() {
        try {
            for (Saved saved : fields) {
                saved.field().set(saved.store(), copy(saved.value()));
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static @Nullable Object copy(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = map instanceof SortedMap ? new TreeMap<>() : new LinkedHashMap<>();
            map.forEach((key, entry) -> copy.put(key, copy(entry)));
            return copy;
        }
        if (value instanceof Set<?> set) {
            return new LinkedHashSet<>(set);
        }
        return value instanceof List<?> list ? new ArrayList<>(list) : value;
    }
}
