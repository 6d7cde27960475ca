package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.lab.files.LabException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** A Kubernetes object in JSON form, with accessors for the fields that all kinds share. */
public record KubernetesObject(ObjectNode json) {

    private static final YAMLMapper YAML = new YAMLMapper();

    /** Parses a YAML or JSON object. */
    public static ObjectNode parse(String text) {
        try {
            return YAML.readValue(text, ObjectNode.class);
        } catch (JsonProcessingException e) {
            throw new LabException("Not a YAML or JSON object: " + e.getOriginalMessage(), e);
        }
    }

    public String uid() {
        return json.at("/metadata/uid").asText();
    }

    /** Returns an entry for {@code ownerReferences}, so that the garbage collector deletes the owned object with this one. */
    public ObjectNode toOwnerReference() {
        ObjectNode reference =
                json.objectNode().put("name", name()).put("uid", uid()).put("controller", true);
        return reference
                .put("apiVersion", json.path("apiVersion").asText())
                .put("kind", json.path("kind").asText());
    }

    /** Returns the value of an environment variable of any container of this pod. */
    public Optional<String> environmentVariable(String name) {
        return spec().findValues("env").stream()
                .flatMap(variables -> StreamSupport.stream(variables.spliterator(), false))
                .filter(variable -> variable.path("name").asText().equals(name) && variable.has("value"))
                .map(variable -> variable.path("value").asText())
                .findFirst();
    }

    /** Returns the decoded value of one key of this secret. */
    public String secretValue(String key) {
        return new String(Base64.getDecoder().decode(json.path("data").path(key).asText()), StandardCharsets.UTF_8);
    }

    public boolean hasLabel(String key, String value) {
        return label(key).filter(value::equals).isPresent();
    }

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
