package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Compares the facts that two plans record about the same cluster. */
final class SourceFacts {

    private SourceFacts() {}

    /**
     * Describes each fact that a plan depends on and that differs between the two plans. Informative facts, such as the
     * data size, are ignored.
     */
    static List<String> changed(JsonNode before, JsonNode after) {
        Map<String, String> then = facts(before);
        Map<String, String> now = facts(after);
        TreeSet<String> names = new TreeSet<>(then.keySet());
        names.addAll(now.keySet());
        List<String> changed = new ArrayList<>();
        for (String name : names) {
            String was = then.getOrDefault(name, "nothing");
            String is = now.getOrDefault(name, "nothing");
            if (!was.equals(is)) {
                changed.add(name + " was " + was + ", is " + is);
            }
        }
        return changed;
    }

    private static Map<String, String> facts(JsonNode plan) {
        Map<String, String> facts = new TreeMap<>();
        for (JsonNode fact : plan.at("/plan/facts")) {
            if (!"INFORMATIVE".equals(fact.path("weight").asText())) {
                facts.put(fact.path("name").asText(), fact.path("value").asText());
            }
        }
        return facts;
    }
}
