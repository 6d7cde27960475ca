package io.convoy.migration.plan.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces the names of the cluster, its datacenters, racks and nodes, and their addresses in a reference plan with those of the plan that it is compared with, so
 * that each differing name is reported once instead of at every occurrence. Where the compared plan has an unexpected
 * name, the comparison still shows a difference.
 */
final class NameSubstitution {

    /** The fields whose values are Convoy's keywords. They are never substituted, even if a name equals a keyword. */
    private static final Set<String> KEYWORD_FIELDS =
            Set.of("step", "phase", "strategy", "severity", "weight", "software");

    /**
     * The fields that hold explanations, in which a cluster's name can occur as an ordinary word. No name is
     * substituted in such a text if both compared plans contain it.
     */
    private static final Set<String> PROSE_FIELDS = Set.of("why", "summary", "message", "remedy");

    private final Map<String, String> names = new LinkedHashMap<>();

    /** The node names that differ only by the name of their cluster or datacenter. */
    private final Set<String> impliedNames = new HashSet<>();

    private final Set<String> proseOfOther = new HashSet<>();
    private Pattern pattern;

    NameSubstitution(JsonNode reference, JsonNode other) {
        names.put(reference.path("cluster").asText(), other.path("cluster").asText());
        for (String sites : List.of("/overview/before", "/overview/after")) {
            for (int i = 0;
                    i < Math.min(reference.at(sites).size(), other.at(sites).size());
                    i++) {
                String name = sites + "/" + i + "/name";
                names.putIfAbsent(reference.at(name).asText(), other.at(name).asText());
            }
        }
        PROSE_FIELDS.forEach(field -> proseOfOther.addAll(other.findValuesAsText(field)));
        pattern = compile(names);
        NodeNames.forEachPair(reference, other, this::addNodeName);
        pattern = compile(names);
    }

    /** Two names never become one, which would hide that racks were merged. A very short name would match other words. */
    private void addNodeName(String name, String otherName) {
        if (name.length() > 1
                && !otherName.isEmpty()
                && !name.chars().allMatch(Character::isDigit)
                && !names.containsValue(otherName)) {
            boolean isImplied = substitute(name).equals(otherName);
            if (names.putIfAbsent(name, otherName) == null && isImplied) {
                impliedNames.add(name);
            }
        }
    }

    private static Pattern compile(Map<String, String> names) {
        return Pattern.compile(names.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![A-Za-z0-9])(?:", ")(?![A-Za-z0-9])")));
    }

    /** Describes each name that differs, as in {@code shop instead of orders}. */
    List<String> describe() {
        return names.entrySet().stream()
                .filter(name -> !name.getKey().equals(name.getValue()) && !impliedNames.contains(name.getKey()))
                .map(name -> name.getValue() + " instead of " + name.getKey())
                .toList();
    }

    JsonNode applyTo(JsonNode plan) {
        return substitute(plan, "", false);
    }

    private JsonNode substitute(JsonNode value, String field, boolean isInStep) {
        if (value.isTextual()) {
            boolean isKept = KEYWORD_FIELDS.contains(field)
                    || (PROSE_FIELDS.contains(field) && proseOfOther.contains(value.asText()));
            return isKept ? value : TextNode.valueOf(substitute(value.asText()));
        }
        if (value.isArray()) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            value.forEach(element -> array.add(substitute(element, field, isInStep)));
            return array;
        }
        return value.isObject() ? substituteFields(value, isInStep) : value;
    }

    /**
     * Substitutes cluster and datacenter names in an object's values. Inside a plan step, where maps can be keyed by
     * datacenter, it also substitutes them in the keys, unless two keys would become equal.
     */
    private ObjectNode substituteFields(JsonNode object, boolean isInStep) {
        boolean substitutesKeys = isInStep
                && object.properties().stream()
                                .map(field -> substitute(field.getKey()))
                                .distinct()
                                .count()
                        == object.size();
        boolean holdsStepFields = isInStep || object.path("step").isTextual();
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        object.properties()
                .forEach(field -> copy.set(
                        substitutesKeys ? substitute(field.getKey()) : field.getKey(),
                        substitute(field.getValue(), field.getKey(), holdsStepFields)));
        return copy;
    }

    private String substitute(String text) {
        // The pattern is slow on long texts, and most of them contain no name.
        return names.keySet().stream().noneMatch(text::contains)
                ? text
                : pattern.matcher(text)
                        .replaceAll(name -> Matcher.quoteReplacement(names.getOrDefault(name.group(), name.group())));
    }
}
