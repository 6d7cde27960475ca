package io.convoy.kubernetes.model;

import io.convoy.plan.model.KubernetesStep.Release;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A resource of Kubernetes or a part of one, as keys and values. What is asked for and not there is empty, never an error: resources of
 * older operators lack keys of newer ones.
 */
public record Resource(Map<String, Object> tree) {

    public static final Resource EMPTY = new Resource(Map.of());

    public Resource {
        tree = Collections.unmodifiableMap(new LinkedHashMap<>(tree));
    }

    /** The part that stands below these keys. */
    public Resource at(String... path) {
        return value(path).map(Resource::part).orElse(EMPTY);
    }

    public Optional<String> text(String... path) {
        return value(path)
                .filter(value -> !(value instanceof Map) && !(value instanceof List))
                .map(String::valueOf)
                .filter(text -> !text.isEmpty());
    }

    public OptionalInt number(String... path) {
        return value(path)
                .filter(Number.class::isInstance)
                .map(number -> OptionalInt.of(((Number) number).intValue()))
                .orElse(OptionalInt.empty());
    }

    /** Whether the value there is true. */
    public boolean is(String... path) {
        return text(path).equals(Optional.of("true"));
    }

    public boolean has(String... path) {
        return value(path).isPresent();
    }

    /** The mappings of a list. */
    public List<Resource> list(String... path) {
        List<Resource> parts = new ArrayList<>();
        if (value(path).orElse(List.of()) instanceof List<?> items) {
            items.forEach(item -> parts.add(part(item)));
        }
        return parts;
    }

    /** The plain values of a list. */
    public List<String> texts(String... path) {
        return value(path).orElse(List.of()) instanceof List<?> items
                ? items.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** The mappings of a mapping, in the order in which they stand there. */
    public Map<String, Resource> entries(String... path) {
        Map<String, Resource> entries = new LinkedHashMap<>();
        at(path).tree().forEach((key, value) -> entries.put(key, part(value)));
        return entries;
    }

    public Optional<Object> value(String... path) {
        Object value = tree;
        for (String key : path) {
            Object next = value instanceof Map<?, ?> map ? map.get(key) : null;
            if (next == null) {
                return Optional.empty();
            }
            value = next;
        }
        return Optional.of(value);
    }

    public String name() {
        return text("metadata", "name").orElse("");
    }

    public String namespace() {
        return text("metadata", "namespace").orElse("");
    }

    public Optional<String> label(String key) {
        return text("metadata", "labels", key);
    }

    public Optional<String> annotation(String key) {
        return text("metadata", "annotations", key);
    }

    /** That of Helm which has installed it. */
    public Optional<Release> release() {
        return annotation("meta.helm.sh/release-name")
                .map(name ->
                        new Release(annotation("meta.helm.sh/release-namespace").orElse(namespace()), name));
    }

    /** Whether somebody has asked for its deletion; it stays until its finalizers are gone. */
    public boolean isBeingDeleted() {
        return has("metadata", "deletionTimestamp");
    }

    /** A condition of its status; empty where it has none of this type. */
    public Optional<Resource> condition(String type) {
        return list("status", "conditions").stream()
                .filter(condition -> condition.text("type").equals(Optional.of(type)))
                .findFirst();
    }

    /** Whether its status has this condition, and it is true. */
    public boolean isTrue(String type) {
        return condition(type).flatMap(condition -> condition.text("status")).equals(Optional.of("True"));
    }

    private static Resource part(Object value) {
        Map<String, Object> part = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, each) -> {
                if (each != null) {
                    part.put(String.valueOf(key), each);
                }
            });
        }
        return new Resource(part);
    }
}
