package io.convoy.identity.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.ValueNode;
import com.unboundid.scim2.common.filters.Filter;
import com.unboundid.scim2.common.filters.FilterType;
import io.convoy.identity.scim.AttributePath.Segment;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Applies a PATCH request to a resource (RFC 7644, section 3.5.2), including the non-standard forms that Okta and Entra
 * ID send. An operation whose effect a later GET could not show, such as setting an undefined attribute, is refused.
 * The only exception is a password, which is accepted and discarded.
 */
final class ScimPatch {

    private enum Operation {
        ADD,
        REPLACE,
        REMOVE
    }

    private final ScimResourceType type;
    private final ObjectNode resource;

    private ScimPatch(ScimResourceType type, ObjectNode resource) {
        this.type = type;
        this.resource = resource;
    }

    /** Returns a changed copy of the resource. */
    static ObjectNode apply(ScimResourceType type, ObjectNode resource, ObjectNode request) {
        JsonNode operations = request.path("Operations");
        if (!operations.isArray() || operations.isEmpty()) {
            throw ScimRefusal.invalidSyntax("Send the changes as a list in 'Operations'");
        }
        ScimPatch patch = new ScimPatch(type, resource.deepCopy());
        operations.forEach(patch::applyOperation);
        return patch.resource;
    }

    private void applyOperation(JsonNode request) {
        Operation operation = parseOperation(request.path("op").asText());
        String path = request.path("path").asText("").strip();
        JsonNode value = request.path("value");
        if (operation != Operation.REMOVE && value.isMissingNode()) {
            throw ScimRefusal.invalidValue("An add or replace operation needs a 'value'");
        }
        if (!path.isEmpty()) {
            applyAtPath(operation, path, value);
        } else if (operation == Operation.REMOVE) {
            throw ScimRefusal.badRequest("noTarget", "A remove operation needs a 'path'");
        } else {
            applyToAttributes(operation, value);
        }
    }

    private static Operation parseOperation(String text) {
        return Arrays.stream(Operation.values())
                .filter(operation -> operation.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(
                        () -> ScimRefusal.invalidSyntax("'op' must be add, replace or remove, not '" + text + "'"));
    }

    /**
     * Applies an operation that has no {@code path}. Each key of its {@code value} is treated as a path, because Entra
     * ID sends whole paths there and not only attribute names.
     */
    private void applyToAttributes(Operation operation, JsonNode attributes) {
        if (!attributes.isObject()) {
            throw ScimRefusal.invalidValue("Without a 'path', the 'value' must be an object");
        }
        attributes.properties().stream()
                .filter(property -> !property.getKey().equalsIgnoreCase("schemas")
                        && !property.getKey().equalsIgnoreCase("meta"))
                .forEach(property -> applyAtPath(operation, property.getKey(), property.getValue()));
    }

    private void applyAtPath(Operation operation, String text, JsonNode value) {
        if (text.equalsIgnoreCase("password") || text.equalsIgnoreCase(type.coreSchemaId() + ":password")) {
            return;
        }
        if (text.equalsIgnoreCase(type.coreSchemaId())) {
            applyToAttributes(operation, value);
            return;
        }
        AttributePath path = resolve(text, value);
        Attribute attribute = path.first().attribute();
        if (operation == Operation.REMOVE && attribute.name().equals(type.nameAttribute())) {
            throw ScimRefusal.badRequest(
                    "mutability", "'" + attribute.name() + "' is required, so it cannot be removed");
        }
        if (!attribute.isReadOnly()) {
            change(resource, path, operation, value);
        } else if (operation == Operation.REMOVE
                || !ScimJson.toList(value).equals(ScimJson.toList(resource.path(attribute.name())))) {
            // Okta repeats a group's id when it renames the group, so an unchanged value is accepted.
            throw ScimRefusal.badRequest("mutability", "'" + attribute.name() + "' is read-only");
        }
    }

    private AttributePath resolve(String text, JsonNode value) {
        // A URN can name an unknown extension or one attribute of it. It is taken as an extension if the resource has
        // an object under that URN, or if the new value is an object and the URN's parent is not a stored extension.
        boolean isUnknownExtension = Attribute.isUrn(text)
                && type.schemas().stream()
                        .map(schema -> schema.path("id").asText())
                        .noneMatch(id -> text.regionMatches(true, 0, id, 0, id.length()))
                && (resource.path(text).isObject()
                        || (value.isObject()
                                && !resource.path(text.substring(0, text.lastIndexOf(':')))
                                        .isObject()));
        return isUnknownExtension
                ? AttributePath.of(Attribute.unknown(text))
                : AttributePath.resolve(type, text)
                        .orElseThrow(() -> ScimRefusal.badRequest(
                                "invalidPath", "A " + type.name() + " has no attribute '" + text + "'"));
    }

    private static void change(ObjectNode parent, AttributePath path, Operation operation, JsonNode value) {
        Segment segment = path.first();
        String key = segment.attribute().name();
        boolean hasElements =
                segment.attribute().isMultiValued() || parent.path(key).isArray();
        if (segment.filter().isPresent() && !hasElements && segment.attribute().type() != Attribute.Type.UNKNOWN) {
            throw ScimRefusal.badRequest("invalidPath", "'" + key + "' has only one value, so it takes no filter");
        }
        if (segment.filter().isPresent() || (path.hasRest() && hasElements)) {
            changeElements(openArray(parent, key), path, operation, value);
        } else if (path.hasRest()) {
            change(openObject(parent, key), path.rest(), operation, value);
        } else if (operation == Operation.REMOVE) {
            remove(parent, key, value);
        } else {
            assign(parent, key, segment.attribute(), operation, value);
        }
        if (ScimJson.isUnassigned(parent.path(key))) {
            parent.remove(key);
        }
    }

    /** Removes an attribute, or only the listed elements: Entra ID removes members by sending them as the value. */
    private static void remove(ObjectNode parent, String key, JsonNode listed) {
        if (parent.get(key) instanceof ArrayNode elements && !listed.isMissingNode() && !listed.isNull()) {
            Set<String> removed =
                    ScimJson.toList(listed).stream().map(ScimPatch::identify).collect(Collectors.toSet());
            elements.removeIf(element -> removed.contains(identify(element)));
        } else {
            parent.remove(key);
        }
    }

    private static String identify(JsonNode element) {
        JsonNode value = element.isObject() && !element.path("value").isMissingNode() ? element.path("value") : element;
        return (value.isTextual() ? value.asText() : value.toString()).toLowerCase(Locale.ROOT);
    }

    private static void assign(
            ObjectNode parent, String key, Attribute attribute, Operation operation, JsonNode value) {
        boolean isStructured = attribute.type() == Attribute.Type.COMPLEX || attribute.type() == Attribute.Type.UNKNOWN;
        if (isStructured && value.isObject() && !attribute.isMultiValued()) {
            assignSubAttributes(openObject(parent, key), attribute, operation, value);
            return;
        }
        JsonNode normalized = attribute.normalize(value);
        if (operation == Operation.ADD && parent.get(key) instanceof ArrayNode elements) {
            Set<JsonNode> present = elements.valueStream().collect(Collectors.toSet());
            List<JsonNode> added = ScimJson.toList(normalized).stream()
                    .filter(element -> !present.contains(element))
                    .toList();
            elements.addAll(added);
            keepOnePrimary(elements, added);
        } else {
            parent.set(key, normalized);
        }
    }

    private static void assignSubAttributes(
            ObjectNode target, Attribute attribute, Operation operation, JsonNode value) {
        value.properties().forEach(property -> attribute
                .findSubAttribute(property.getKey())
                .ifPresentOrElse(
                        subAttribute -> change(target, AttributePath.of(subAttribute), operation, property.getValue()),
                        () -> requireDerived(attribute, property.getKey())));
    }

    /**
     * Refuses an unknown sub-attribute, except {@code schemas} and any sub-attribute of a reference (an attribute with
     * {@code $ref}). Providers send labels, such as a display name, along with references.
     */
    private static void requireDerived(Attribute attribute, String name) {
        if (attribute.findSubAttribute("$ref").isEmpty() && !name.equalsIgnoreCase("schemas")) {
            throw ScimRefusal.badRequest("invalidPath", "'" + attribute.name() + "' has no attribute '" + name + "'");
        }
    }

    private static void changeElements(ArrayNode elements, AttributePath path, Operation operation, JsonNode value) {
        Attribute attribute = path.first().attribute();
        Optional<Filter> filter = path.first().filter().map(written -> normalizeFilter(written, attribute));
        Predicate<JsonNode> isSelected = element -> filter.isEmpty() || ScimFilters.matches(filter.get(), element);
        if (!path.hasRest() && (operation == Operation.REMOVE || value.isNull())) {
            elements.removeIf(isSelected);
            return;
        }
        List<ObjectNode> selected = elements.valueStream()
                .filter(JsonNode::isObject)
                .filter(isSelected)
                .map(ObjectNode.class::cast)
                .toList();
        if (selected.isEmpty() && operation != Operation.REMOVE && !value.isNull()) {
            selected = List.of(addElementFor(elements, filter, attribute));
        }
        for (ObjectNode element : selected) {
            if (path.hasRest()) {
                change(element, path.rest(), operation, value);
            } else {
                assignSubAttributes(element, attribute, operation, attribute.normalizeElement(value));
            }
        }
        keepOnePrimary(elements, selected);
    }

    /**
     * Converts the value in an equality filter to the attribute's type, because Entra ID writes a boolean as a string:
     * {@code primary eq "True"}.
     */
    private static Filter normalizeFilter(Filter filter, Attribute attribute) {
        return findComparedAttribute(filter, attribute)
                .map(compared -> compared.normalize(filter.getComparisonValue()))
                .filter(JsonNode::isValueNode)
                .map(value -> Filter.eq(filter.getAttributePath(), (ValueNode) value))
                .orElse(filter);
    }

    private static Optional<Attribute> findComparedAttribute(Filter filter, Attribute attribute) {
        return filter.getFilterType() == FilterType.EQUAL
                ? attribute.findSubAttribute(filter.getAttributePath().toString())
                : Optional.empty();
    }

    /**
     * Adds an element that matches the filter, because Entra ID sets paths such as {@code emails[type eq "work"].value}
     * when no such element exists yet.
     */
    private static ObjectNode addElementFor(ArrayNode elements, Optional<Filter> filter, Attribute attribute) {
        if (filter.isEmpty()) {
            return elements.addObject();
        }
        Attribute compared = findComparedAttribute(filter.get(), attribute)
                .filter(candidate -> !candidate.name().equals("value"))
                .orElseThrow(() -> ScimRefusal.badRequest(
                        "noTarget", "No value of '" + attribute.name() + "' matches " + filter.get()));
        return elements.addObject().set(compared.name(), filter.get().getComparisonValue());
    }

    private static void keepOnePrimary(ArrayNode elements, List<? extends JsonNode> changed) {
        if (changed.stream().anyMatch(ScimPatch::isPrimary)) {
            elements.valueStream()
                    .filter(element -> isPrimary(element) && !changed.contains(element))
                    .forEach(element -> ((ObjectNode) element).put("primary", false));
        }
    }

    private static boolean isPrimary(JsonNode element) {
        return element.path("primary").asBoolean();
    }

    private static ObjectNode openObject(ObjectNode parent, String key) {
        return parent.get(key) instanceof ObjectNode object ? object : parent.putObject(key);
    }

    private static ArrayNode openArray(ObjectNode parent, String key) {
        return parent.get(key) instanceof ArrayNode array ? array : parent.putArray(key);
    }
}
