package io.convoy.kubernetes.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Describes the differences between two Kubernetes resources for a plan's reviewers. */
public final class ResourceChanges {

    private static final int LONGEST = 120;

    private ResourceChanges() {}

    /** Returns one line for each key whose value differs, ordered by key. */
    public static List<String> between(Resource before, Resource after) {
        List<String> changes = new ArrayList<>();
        compare("", before.tree(), after.tree(), changes);
        return List.copyOf(changes);
    }

    private static void compare(String path, Object before, Object after, List<String> changes) {
        if (before.equals(after)) {
            return;
        }
        if (before instanceof Map<?, ?> one && after instanceof Map<?, ?> other) {
            TreeSet<String> keys = new TreeSet<>();
            one.keySet().forEach(key -> keys.add(String.valueOf(key)));
            other.keySet().forEach(key -> keys.add(String.valueOf(key)));
            keys.forEach(key ->
                    compare(path.isEmpty() ? key : path + "." + key, value(one, key), value(other, key), changes));
        } else if (before instanceof List<?> one
                && after instanceof List<?> other
                && one.size() == 1
                && other.size() == 1) {
            compare(path, one.get(0), other.get(0), changes);
        } else {
            changes.add(path + ": " + words(before) + " → " + words(after));
        }
    }

    private static Object value(Map<?, ?> map, String key) {
        Object value = map.get(key);
        return value == null ? "" : value;
    }

    private static String words(Object value) {
        String text = String.valueOf(value);
        if (text.isEmpty()) {
            return "(nothing)";
        }
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
    }
}
