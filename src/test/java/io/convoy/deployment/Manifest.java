package io.convoy.deployment;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** One Kubernetes object, as a tree of maps and lists. */
record Manifest(Map<String, Object> tree) {

    static List<Manifest> all(String yaml) {
        Load load = new Load(LoadSettings.builder().build());
        return StreamSupport.stream(load.loadAllFromString(yaml).spliterator(), false)
                .filter(document -> document != null)
                .map(Manifest::of)
                .toList();
    }

    @SuppressWarnings("unchecked")
    private static Manifest of(Object tree) {
        return new Manifest((Map<String, Object>) tree);
    }

    String kind() {
        return text("kind");
    }

    String name() {
        return text("metadata", "name");
    }

    String text(Object... path) {
        return String.valueOf(at(path));
    }

    /**
     * Returns the value at the path, in which a string is a map key and an integer is a list index. The test fails if
     * there is none.
     */
    Object at(Object... path) {
        Object found = tree;
        for (Object step : path) {
            found = step instanceof Integer index ? ((List<?>) found).get(index) : ((Map<?, ?>) found).get(step);
            if (found == null) {
                throw new AssertionError(kind() + " has no " + List.of(path));
            }
        }
        return found;
    }

    /** Returns every value of the key, at any depth. */
    Stream<Object> everywhere(String key) {
        return everywhere(tree, key);
    }

    private static Stream<Object> everywhere(Object tree, String key) {
        if (tree instanceof List<?> list) {
            return list.stream().flatMap(element -> everywhere(element, key));
        }
        if (tree instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .flatMap(entry -> entry.getKey().equals(key)
                            ? Stream.concat(Stream.of(entry.getValue()), everywhere(entry.getValue(), key))
                            : everywhere(entry.getValue(), key));
        }
        return Stream.empty();
    }
}
