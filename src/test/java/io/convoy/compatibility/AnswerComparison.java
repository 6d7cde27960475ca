package io.convoy.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what one JSON document has lost or changed against another. Added properties and added elements are not differences. */
final class AnswerComparison {
    private static final List<String> IDENTIFIERS =
            List.of("sequence", "name", "scope", "cluster", "id", "number", "permission", "receiver");

    private final List<String> differences = new ArrayList<>();

    private AnswerComparison() {}

    /** Returns lines such as {@code changed: PATH > items > orders > state: "RUNNING" to "WAITING"}. */
    static List<String> findDifferences(String path, JsonNode before, JsonNode after) {
        AnswerComparison comparison = new AnswerComparison();
        comparison.compare(path, before, after);
        return comparison.differences;
    }

    private void compare(String path, JsonNode before, JsonNode after) {
        if (before.isNull() || before.equals(after)) {
            return;
        }
        if (after.isMissingNode() || after.isNull()) {
            differences.add("missing: " + path);
        } else if (before.getNodeType() != after.getNodeType()) {
            differences.add("retyped: " + path + ": " + before + " to " + after);
        } else if (before.isObject()) {
            before.forEachEntry((name, value) -> compare(path + " > " + name, value, after.path(name)));
        } else if (before.isArray() && before.valueStream().allMatch(JsonNode::isValueNode)) {
            // Sets are written in any order.
            before.valueStream()
                    .filter(value -> after.valueStream().noneMatch(value::equals))
                    .forEach(value -> differences.add("missing: " + path + ": " + value));
        } else if (before.isArray()) {
            compareElements(path, before, after);
        } else {
            differences.add("changed: " + path + ": " + before + " to " + after);
        }
    }

    /** Matches elements by a property that tells them apart, or else by position. */
    private void compareElements(String path, JsonNode before, JsonNode after) {
        Optional<String> identifier = IDENTIFIERS.stream()
                .filter(name -> Stream.of(before, after)
                        .allMatch(array -> array.valueStream().allMatch(element -> element.hasNonNull(name))
                                && index(array, Optional.of(name)).size() == array.size()))
                .findFirst();
        Map<String, JsonNode> elements = index(after, identifier);
        index(before, identifier)
                .forEach((key, element) ->
                        compare(path + " > " + key, element, elements.getOrDefault(key, after.path(-1))));
    }

    private static Map<String, JsonNode> index(JsonNode array, Optional<String> identifier) {
        Map<String, JsonNode> elements = new LinkedHashMap<>();
        for (JsonNode element : array) {
            String position = Integer.toString(elements.size());
            elements.put(identifier.map(name -> element.path(name).asText()).orElse(position), element);
        }
        return elements;
    }
}
