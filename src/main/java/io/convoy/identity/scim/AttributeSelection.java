package io.convoy.identity.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The attributes that a client wants in a response: {@code attributes} and {@code excludedAttributes} of RFC 7644. */
public record AttributeSelection(List<String> included, List<String> excluded) {

    private static final Set<String> ALWAYS_RETURNED = Set.of("id", "schemas");

    public AttributeSelection {
        included = List.copyOf(included);
        excluded = List.copyOf(excluded);
    }

    /**
     * Reads {@code attributes} and {@code excludedAttributes} from a search request, or from query parameters that were
     * converted to one.
     */
    public static AttributeSelection read(JsonNode request) {
        return new AttributeSelection(readNames(request, "attributes"), readNames(request, "excludedAttributes"));
    }

    private static List<String> readNames(JsonNode request, String parameter) {
        return ScimJson.toList(request.path(parameter)).stream()
                .flatMap(names -> Arrays.stream(names.asText().split(",")))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns whether the response contains any part of a top-level attribute. */
    boolean contains(ScimResourceType type, String attribute) {
        return (included.isEmpty()
                        || !select(resolve(type, included), attribute).isEmpty())
                && select(resolve(type, excluded), attribute).stream().allMatch(AttributePath::hasRest);
    }

    /** Removes the unwanted attributes from the resource in place, and returns the resource. */
    ObjectNode applyTo(ScimResourceType type, ObjectNode resource) {
        ObjectNode mandatory = ScimJson.createObject();
        ALWAYS_RETURNED.forEach(name -> mandatory.set(name, resource.get(name)));
        if (!included.isEmpty()) {
            prune(resource, resolve(type, included), true);
        }
        prune(resource, resolve(type, excluded), false);
        return resource.setAll(mandatory);
    }

    /**
     * Keeps only the attributes at the given paths if {@code isKept} is true, and otherwise removes those attributes.
     */
    private static void prune(JsonNode value, List<AttributePath> paths, boolean isKept) {
        if (!(value instanceof ObjectNode object)) {
            value.forEach(element -> prune(element, paths, isKept));
            return;
        }
        for (String key : object.properties().stream().map(Map.Entry::getKey).toList()) {
            List<AttributePath> selected = select(paths, key);
            if (!selected.isEmpty() && selected.stream().allMatch(AttributePath::hasRest)) {
                prune(
                        object.path(key),
                        selected.stream().map(AttributePath::rest).toList(),
                        isKept);
            } else if (selected.isEmpty() == isKept) {
                object.remove(key);
            }
        }
    }

    private static List<AttributePath> select(List<AttributePath> paths, String name) {
        return paths.stream()
                .filter(path -> path.first().attribute().name().equalsIgnoreCase(name))
                .toList();
    }

    private static List<AttributePath> resolve(ScimResourceType type, List<String> names) {
        return names.stream()
                .flatMap(name -> AttributePath.resolve(type, name).stream())
                .toList();
    }
}
