package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;

/** The conditions in the status of a Kubernetes object, each with the time of its last transition. */
final class Conditions {

    private final Map<String, JsonNode> byType = new LinkedHashMap<>();

    Conditions(JsonNode status) {
        status.path("conditions").forEach(known -> byType.put(known.path("type").asText(), known));
    }

    static String now() {
        return Clock.systemUTC().instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    Conditions set(String type, boolean holds) {
        return set(type, holds, "", "");
    }

    Conditions set(String type, boolean holds, String reason, String message) {
        String status = holds ? "True" : "False";
        JsonNode known = byType.getOrDefault(type, MissingNode.getInstance());
        boolean changed = !known.path("status").asText().equals(status);
        ObjectNode condition = JsonNodeFactory.instance
                .objectNode()
                .put("type", type)
                .put("status", status)
                .put("reason", reason)
                .put("message", message)
                .put(
                        "lastTransitionTime",
                        changed ? now() : known.path("lastTransitionTime").asText());
        byType.put(type, condition);
        return this;
    }

    ArrayNode json() {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        byType.values().forEach(all::add);
        return all;
    }
}
