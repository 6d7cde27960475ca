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
final class StatusConditions {

    private final Map<String, JsonNode> byType = new LinkedHashMap<>();

    StatusConditions(JsonNode status) {
        status.path("conditions")
                .forEach(existing -> byType.put(existing.path("type").asText(), existing));
    }

    static String currentTimestamp() {
        return Clock.systemUTC().instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    StatusConditions set(String type, boolean isTrue) {
        return set(type, isTrue, "", "");
    }

    StatusConditions set(String type, boolean isTrue, String reason, String message) {
        String status = isTrue ? "True" : "False";
        JsonNode existing = byType.getOrDefault(type, MissingNode.getInstance());
        boolean changed = !existing.path("status").asText().equals(status);
        ObjectNode condition = JsonNodeFactory.instance
                .objectNode()
                .put("type", type)
                .put("status", status)
                .put("reason", reason)
                .put("message", message)
                .put(
                        "lastTransitionTime",
                        changed
                                ? currentTimestamp()
                                : existing.path("lastTransitionTime").asText());
        byType.put(type, condition);
        return this;
    }

    ArrayNode toJson() {
        ArrayNode conditions = JsonNodeFactory.instance.arrayNode();
        byType.values().forEach(conditions::add);
        return conditions;
    }
}
