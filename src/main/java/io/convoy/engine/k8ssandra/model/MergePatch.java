package io.convoy.engine.k8ssandra.model;

import java.util.LinkedHashMap;
import java.util.Map;

/** Applies a JSON merge patch (RFC 7386): maps are merged, other values are replaced, and null removes a key. */
public final class MergePatch {

    private MergePatch() {}

    public static Map<String, Object> apply(Map<?, ?> target, Map<?, ?> patch) {
        Map<String, Object> merged = new LinkedHashMap<>();
        target.forEach((key, value) -> merged.put(String.valueOf(key), value));
        patch.forEach((key, value) -> {
            String name = String.valueOf(key);
            if (value == null) {
                merged.remove(name);
            } else if (value instanceof Map<?, ?> nestedPatch) {
                merged.put(
                        name, apply(merged.get(name) instanceof Map<?, ?> existing ? existing : Map.of(), nestedPatch));
            } else {
                merged.put(name, value);
            }
        });
        return merged;
    }
}
