package io.convoy.deployment;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** One Kubernetes object, as a tree of maps and lists. */
record Manifest(Map<String, Object> tree) {

    static List<Manifest> parseAll(String yaml) {
        Load loader = new Load(LoadSettings.builder().build());
        return StreamSupport.stream(loader.loadAllFromString(yaml).spliterator(), false)
                .filter(document -> document != null)
                .map(Manifest::of)
                .toList();
    }

    @SuppressWarnings("unchecked")
    private static Manifest of(Object tree) {
        return new Manifest((Map<String, Object>) tree);
    }

    String kind() {
        return textAt("kind");
    }

    String name() {
        return textAt("metadata", "name");
    }

    String textAt(Object... path) {
        return String.valueOf(valueAt(path));
    }

    /**
     * Returns the value at the path, in which a string is a map key and an integer is a list index. The test fails if
     * there is none.
     */
    Object valueAt(Object... path) {
        Object value = tree;
        for (Object segment : path) {
            value = segment instanceof Integer index ? ((List<?>) value).get(index) : ((Map<?, ?>) value).get(segment);
            if (value == null) {
                throw new AssertionError(kind() + " has no " + List.of(path));
            }
        }
        return value;
    }

    /** Returns every value of the key, at any depth. */
    Stream<Object> findAllValues(String key) {
        return findAllValues(tree, key);
    }

    private static Stream<Object> findAllValues(Object tree, String key) {
        if (tree instanceof List<?> list) {
            return list.stream().flatMap(element -> findAllValues(element, key));
        }
        if (tree instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .flatMap(entry -> entry.getKey().equals(key)
                            ? Stream.concat(Stream.of(entry.getValue()), findAllValues(entry.getValue(), key))
                            : findAllValues(entry.getValue(), key));
        }
        return Stream.empty();
    }
}
