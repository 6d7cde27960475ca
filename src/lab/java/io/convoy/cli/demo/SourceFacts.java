package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the facts that two plans record about the same cluster. A fact is a named property that was read from the
 * cluster at planning time, such as a keyspace's replication.
 */
final class SourceFacts {

    private SourceFacts() {}

    /**
     * Describes each fact that a plan depends on and that differs between the two plans. Informative facts, such as the
     * data size, are ignored.
     */
    static List<String> findChangedFacts(JsonNode before, JsonNode after) {
        Map<String, String> factsBefore = readBindingFacts(before);
        Map<String, String> factsAfter = readBindingFacts(after);
        TreeSet<String> names = new TreeSet<>(factsBefore.keySet());
        names.addAll(factsAfter.keySet());
        List<String> changes = new ArrayList<>();
        for (String name : names) {
            String oldValue = factsBefore.getOrDefault(name, "nothing");
            String newValue = factsAfter.getOrDefault(name, "nothing");
            if (!oldValue.equals(newValue)) {
                changes.add(name + " was " + oldValue + ", is " + newValue);
            }
        }
        return changes;
    }

    private static Map<String, String> readBindingFacts(JsonNode plan) {
        Map<String, String> facts = new TreeMap<>();
        for (JsonNode fact : plan.at("/plan/facts")) {
            if (!"INFORMATIVE".equals(fact.path("weight").asText())) {
                facts.put(fact.path("name").asText(), fact.path("value").asText());
            }
        }
        return facts;
    }
}
