package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** A Kubernetes object in JSON form, with accessors for the fields that all kinds share. */
public record KubernetesObject(ObjectNode json) {

    public String name() {
        return json.at("/metadata/name").asText();
    }

    public String namespace() {
        return json.at("/metadata/namespace").asText();
    }

    public long generation() {
        return json.at("/metadata/generation").asLong();
    }

    public JsonNode spec() {
        return json.path("spec");
    }

    public JsonNode status() {
        return json.path("status");
    }

    public Optional<String> annotation(String key) {
        return optionalText(json.at("/metadata/annotations").path(key));
    }

    public Optional<String> label(String key) {
        return optionalText(json.at("/metadata/labels").path(key));
    }

    private static Optional<String> optionalText(JsonNode value) {
        return value.isMissingNode() ? Optional.empty() : Optional.of(value.asText());
    }

    /** Returns whether deletion was requested and is waiting for finalizers. */
    public boolean isBeingDeleted() {
        return json.at("/metadata").has("deletionTimestamp");
    }

    public boolean hasFinalizer(String finalizer) {
        return StreamSupport.stream(json.at("/metadata/finalizers").spliterator(), false)
                .anyMatch(existing -> existing.asText().equals(finalizer));
    }

    /** Returns whether the object's status has a condition of this type that is {@code True}. */
    public boolean hasCondition(String type) {
        return StreamSupport.stream(json.at("/status/conditions").spliterator(), false)
                .anyMatch(condition -> condition.path("type").asText().equals(type)
                        && condition.path("status").asText().equals("True"));
    }
}
