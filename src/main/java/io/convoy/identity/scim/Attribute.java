package io.convoy.identity.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The definition of a SCIM attribute. A whole resource is modelled as a complex attribute too, with each schema
 * extension as one of its sub-attributes.
 */
record Attribute(String name, Type type, boolean isMultiValued, boolean isReadOnly, List<Attribute> subAttributes) {

    enum Type {
        TEXT,
        BOOLEAN,
        COMPLEX,
        /** The type of anything in an extension that Convoy has no schema for. Such values are stored as sent. */
        UNKNOWN
    }

    Attribute {
        subAttributes = List.copyOf(subAttributes);
    }

    static Attribute complex(String name, List<Attribute> subAttributes) {
        return new Attribute(name, Type.COMPLEX, false, false, subAttributes);
    }

    static Attribute unknown(String name) {
        return new Attribute(name, Type.UNKNOWN, false, false, List.of());
    }

    /** Reads the {@code attributes} or {@code subAttributes} of a published schema. */
    static List<Attribute> readAll(JsonNode definitions) {
        return definitions
                .valueStream()
                .map(definition -> new Attribute(
                        definition.path("name").asText(),
                        switch (definition.path("type").asText()) {
                            case "boolean" -> Type.BOOLEAN;
                            case "complex" -> Type.COMPLEX;
                            default -> Type.TEXT;
                        },
                        definition.path("multiValued").asBoolean(),
                        definition.path("mutability").asText().equals("readOnly"),
                        readAll(definition.path("subAttributes"))))
                .toList();
    }

    static boolean isUrn(String name) {
        return name.regionMatches(true, 0, "urn:", 0, 4);
    }

    Optional<Attribute> findSubAttribute(String subName) {
        return subAttributes.stream()
                .filter(attribute -> attribute.name.equalsIgnoreCase(subName))
                .findFirst()
                .or(() -> type == Type.UNKNOWN || isUrn(subName) ? Optional.of(unknown(subName)) : Optional.empty());
    }

    /**
     * Converts the value's names and types to those of the schema, and drops empty values and undefined or read-only
     * sub-attributes. Returns {@link MissingNode} if nothing remains.
     */
    JsonNode normalize(JsonNode value) {
        if (type == Type.UNKNOWN) {
            return ScimJson.isUnassigned(value) ? MissingNode.getInstance() : value;
        }
        List<JsonNode> elements = ScimJson.toList(value).stream()
                .map(this::normalizeElement)
                .filter(element -> !ScimJson.isUnassigned(element))
                .distinct()
                .toList();
        if (elements.isEmpty()) {
            return MissingNode.getInstance();
        }
        if (!isMultiValued && elements.size() > 1) {
            throw ScimRefusal.invalidValue("'" + name + "' takes one value, not a list");
        }
        return isMultiValued ? ScimJson.createObject().arrayNode().addAll(elements) : elements.get(0);
    }

    /** Normalizes one value of the attribute, which is one element if the attribute is multi-valued. */
    JsonNode normalizeElement(JsonNode value) {
        if (ScimJson.isUnassigned(value)) {
            return MissingNode.getInstance();
        }
        return switch (type) {
            case TEXT -> toText(value);
            case BOOLEAN -> toBoolean(value);
            case COMPLEX -> toObject(value);
            case UNKNOWN -> value;
        };
    }

    private JsonNode toText(JsonNode value) {
        if (value.isContainerNode()) {
            throw ScimRefusal.invalidValue("'" + name + "' must be a string");
        }
        return TextNode.valueOf(value.asText());
    }

    /** Accepts strings too, because Entra ID sends {@code "True"} and {@code "False"}. */
    private JsonNode toBoolean(JsonNode value) {
        return switch (value.asText().toLowerCase(Locale.ROOT)) {
            case "true" -> BooleanNode.TRUE;
            case "false" -> BooleanNode.FALSE;
            default -> throw ScimRefusal.invalidValue("'" + name + "' must be true or false");
        };
    }

    private JsonNode toObject(JsonNode value) {
        if (!value.isObject()) {
            // Entra ID sends a manager as "ID" instead of {"value": "ID"}.
            if (value.isTextual() && findSubAttribute("value").isPresent()) {
                return ScimJson.createObject().set("value", value);
            }
            throw ScimRefusal.invalidValue("'" + name + "' must be an object");
        }
        ObjectNode object = ScimJson.createObject();
        value.properties().forEach(property -> findSubAttribute(property.getKey())
                .filter(attribute -> !attribute.isReadOnly)
                .ifPresent(attribute -> {
                    JsonNode normalized = attribute.normalize(property.getValue());
                    if (!normalized.isMissingNode()) {
                        object.set(attribute.name, normalized);
                    }
                }));
        return object;
    }
}
