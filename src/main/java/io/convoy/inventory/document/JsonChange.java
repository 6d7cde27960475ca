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
    public interface ChildExtractor {
        Optional<Map<String, JsonNode>> findChildren(JsonNode node);
    }

    public JsonChange {
        path = List.copyOf(path);
    }

    /** Returns all differences between the trees, in document order. */
    public static List<JsonChange> between(JsonNode before, JsonNode after, ChildExtractor extractor) {
        return new JsonChange(List.of(), before, after)
                .splitIntoLeafChanges(extractor)
                .toList();
    }

    /** Returns the members of an object; empty for any other node, which is then compared as a whole. */
    public static Optional<Map<String, JsonNode>> findObjectMembers(JsonNode node) {
        return node.isObject()
                ? Optional.of(node.properties().stream()
                        .collect(toMap(
                                Map.Entry::getKey, Map.Entry::getValue, (first, second) -> second, LinkedHashMap::new)))
                : Optional.empty();
    }

    /**
     * Splits this change into the changes of its children. If the children differ only in their order, the change is
     * reported as a whole.
     */
    private Stream<JsonChange> splitIntoLeafChanges(ChildExtractor extractor) {
        if (before.equals(after)) {
            return Stream.empty();
        }
        Optional<Map<String, JsonNode>> oldChildren = extractor.findChildren(before);
        Optional<Map<String, JsonNode>> newChildren = extractor.findChildren(after);
        if (oldChildren.isEmpty() || newChildren.isEmpty() || oldChildren.equals(newChildren)) {
            return Stream.of(this);
        }
        Set<String> names = new LinkedHashSet<>(oldChildren.get().keySet());
        names.addAll(newChildren.get().keySet());
        return names.stream().flatMap(name -> new JsonChange(
                        childPath(name),
                        childOrMissing(oldChildren.get(), name),
                        childOrMissing(newChildren.get(), name))
                .splitIntoLeafChanges(extractor));
    }

    private List<String> childPath(String name) {
        return Stream.concat(path.stream(), Stream.of(name)).toList();
    }

    private static JsonNode childOrMissing(Map<String, JsonNode> children, String name) {
        return children.getOrDefault(name, MissingNode.getInstance());
    }
}
