package io.convoy.inventory.document;

import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One difference between two JSON trees.
 *
 * @param path the names that lead from the root to the differing node
 * @param before the old node; a missing node if it was added
 * @param after the new node; a missing node if it was removed
 */
public record JsonChange(List<String> path, JsonNode before, JsonNode after) {

    /** Extracts a node's children by name. An empty result means that the node is compared as a whole. */
    public interface Parts {
        Optional<Map<String, JsonNode>> of(JsonNode node);
    }

    public JsonChange {
        path = List.copyOf(path);
    }

    /** Returns all differences between the trees, in document order. */
    public static List<JsonChange> between(JsonNode before, JsonNode after, Parts parts) {
        return new JsonChange(List.of(), before, after).split(parts).toList();
    }

    /** Returns the members of an object; empty for any other node, which is then compared as a whole. */
    public static Optional<Map<String, JsonNode>> members(JsonNode node) {
        return node.isObject()
                ? Optional.of(node.properties().stream()
                        .collect(toMap(
                                Map.Entry::getKey, Map.Entry::getValue, (one, other) -> other, LinkedHashMap::new)))
                : Optional.empty();
    }

    /**
     * Splits this change into the changes of its children. If the children differ only in their order, the change is
     * reported as a whole.
     */
    private Stream<JsonChange> split(Parts parts) {
        if (before.equals(after)) {
            return Stream.empty();
        }
        Optional<Map<String, JsonNode>> then = parts.of(before);
        Optional<Map<String, JsonNode>> now = parts.of(after);
        if (then.isEmpty() || now.isEmpty() || then.equals(now)) {
            return Stream.of(this);
        }
        Set<String> names = new LinkedHashSet<>(then.get().keySet());
        names.addAll(now.get().keySet());
        return names.stream().flatMap(name -> new JsonChange(below(name), part(then.get(), name), part(now.get(), name))
                .split(parts));
    }

    private List<String> below(String name) {
        return Stream.concat(path.stream(), Stream.of(name)).toList();
    }

    private static JsonNode part(Map<String, JsonNode> parts, String name) {
        return parts.getOrDefault(name, MissingNode.getInstance());
    }
}
