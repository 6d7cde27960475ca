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
 * A Kubernetes resource, or a part of one, as a tree of keys and values. A missing key yields an empty result and never
 * an error, because the resources of older operators lack the keys of newer ones.
 */
public record Resource(Map<String, Object> tree) {

    public static final Resource EMPTY = new Resource(Map.of());

    public Resource {
        tree = Collections.unmodifiableMap(new LinkedHashMap<>(tree));
    }

    /** Returns the subtree at this path; an empty resource if there is none. */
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

    /** Returns whether the value at this path is {@code true}. */
    public boolean is(String... path) {
        return text(path).equals(Optional.of("true"));
    }

    public boolean has(String... path) {
        return value(path).isPresent();
    }

    /** Returns the items of the list at this path as resources. */
    public List<Resource> list(String... path) {
        List<Resource> parts = new ArrayList<>();
        if (value(path).orElse(List.of()) instanceof List<?> items) {
            items.forEach(item -> parts.add(part(item)));
        }
        return parts;
    }

    /** Returns the items of the list at this path as strings. */
    public List<String> texts(String... path) {
        return value(path).orElse(List.of()) instanceof List<?> items
                ? items.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Returns the entries of the map at this path as resources, in their original order. */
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

    /** Returns the Helm release that installed this resource, if any. */
    public Optional<Release> release() {
        return annotation("meta.helm.sh/release-name")
                .map(name ->
                        new Release(annotation("meta.helm.sh/release-namespace").orElse(namespace()), name));
    }

    /** Returns whether the resource's deletion has been requested. It exists until its finalizers are gone. */
    public boolean isBeingDeleted() {
        return has("metadata", "deletionTimestamp");
    }

    /** Returns the status condition of this type, if there is one. */
    public Optional<Resource> condition(String type) {
        return list("status", "conditions").stream()
                .filter(condition -> condition.text("type").equals(Optional.of(type)))
                .findFirst();
    }

    /** Returns whether the status has a condition of this type that is {@code True}. */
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
