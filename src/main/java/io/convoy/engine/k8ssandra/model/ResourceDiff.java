package io.convoy.engine.k8ssandra.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the differences between two Kubernetes resources for a plan's reviewers. */
public final class ResourceDiff {

    private ResourceDiff() {}

    /** Returns one line for each key whose value differs, ordered by key. */
    public static List<String> listDifferences(Resource before, Resource after) {
        List<String> changes = new ArrayList<>();
        collectDifferences("", before.tree(), after.tree(), changes);
        return List.copyOf(changes);
    }

    private static void collectDifferences(String path, Object before, Object after, List<String> changes) {
        if (before.equals(after)) {
            return;
        }
        if (before instanceof Map<?, ?> oldNode && after instanceof Map<?, ?> newNode) {
            TreeSet<String> keys = new TreeSet<>();
            oldNode.keySet().forEach(key -> keys.add(String.valueOf(key)));
            newNode.keySet().forEach(key -> keys.add(String.valueOf(key)));
            keys.forEach(key -> collectDifferences(
                    path.isEmpty() ? key : path + "." + key,
                    valueOrEmpty(oldNode, key),
                    valueOrEmpty(newNode, key),
                    changes));
        } else if (before instanceof List<?> oldNode
                && after instanceof List<?> newNode
                && oldNode.stream().anyMatch(Map.class::isInstance)) {
            int size = Math.max(oldNode.size(), newNode.size());
            for (int index = 0; index < size; index++) {
                collectDifferences(
                        size == 1 ? path : path + "[" + index + "]",
                        itemOrEmpty(oldNode, index),
                        itemOrEmpty(newNode, index),
                        changes);
            }
        } else {
            changes.add(path + ": " + format(before) + " → " + format(after));
        }
    }

    private static Object valueOrEmpty(Map<?, ?> map, String key) {
        Object value = map.get(key);
        return value == null ? "" : value;
    }

    private static Object itemOrEmpty(List<?> list, int index) {
        return index < list.size() && list.get(index) != null ? list.get(index) : "";
    }

    private static String format(Object value) {
        return value.equals("") ? "(nothing)" : value.toString();
    }

    /** Returns one line for each value that both resources have under a matching path, in any item of its lists. */
    public static List<String> listUnchanged(Resource before, Resource after, Pattern paths) {
        Set<String> oldValues = describeFields(before, paths).collect(Collectors.toSet());
        return describeFields(after, paths)
                .filter(oldValues::contains)
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<String> describeFields(Resource resource, Pattern paths) {
        return ResourceField.listAll(resource).stream()
                .filter(field -> paths.matcher(field.path()).find())
                .map(field -> field.path() + ": " + field.text());
    }
}
