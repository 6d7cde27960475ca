package io.convoy.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Turns an OpenAPI 3.1 document or a JSON schema into {@link Facts}.
 *
 * <p>openapi-diff is not used: it misses a changed type in OpenAPI 3.1, and accepts the loss of an answer's optional property.
 */
final class SchemaFacts {
    private static final List<String> CONSTRAINTS =
            List.of("minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems", "pattern");

    private enum Direction {
        REQUEST,
        ANSWER
    }

    private final JsonNode document;
    private final Set<String> facts = new TreeSet<>();

    private SchemaFacts(JsonNode document) {
        this.document = document;
    }

    static Set<String> ofOpenApi(JsonNode document) {
        SchemaFacts result = new SchemaFacts(document);
        document.path("paths")
                .forEachEntry((path, item) -> item.forEachEntry((method, operation) -> {
                    if (operation.has("responses")) {
                        result.addOperation(method + " " + path.replaceAll("\\{\\w+}", "{}"), operation);
                    }
                }));
        return result.facts;
    }

    /** Describes a chart's values by their schema and their defaults. */
    static Set<String> ofHelmValues(JsonNode schema, JsonNode defaults) {
        SchemaFacts result = new SchemaFacts(schema);
        result.addSchema("values", schema, Direction.REQUEST, Set.of());
        result.addDefaults("values", defaults);
        return result.facts;
    }

    private void addDefaults(String path, JsonNode value) {
        if (value.isObject() && !value.isEmpty()) {
            value.forEachEntry((name, child) -> addDefaults(path + " > " + name, child));
        } else {
            facts.add(path + " > :default " + value);
        }
    }

    private void addOperation(String path, JsonNode operation) {
        facts.add(path);
        for (JsonNode reference : operation.path("parameters")) {
            JsonNode parameter = resolve(reference);
            String location = parameter.path("in").asText();
            if (!location.equals("path")) {
                String name =
                        path + " > " + location + " " + parameter.path("name").asText();
                addRequired(name, parameter);
                addSchema(name, parameter.path("schema"), Direction.REQUEST, Set.of());
            }
        }
        JsonNode body = resolve(operation.path("requestBody"));
        addRequired(path + " > body", body);
        addContent(path + " > body", body, Direction.REQUEST);
        operation.path("responses").forEachEntry((status, reference) -> {
            JsonNode response = resolve(reference);
            facts.add(path + " > " + status);
            response.path("headers")
                    .forEachEntry((name, header) -> facts.add(path + " > " + status + " > header " + name));
            addContent(path + " > " + status, response, Direction.ANSWER);
        });
    }

    private void addRequired(String path, JsonNode part) {
        if (part.path("required").asBoolean()) {
            facts.add(path + " > !required");
        }
    }

    private void addContent(String path, JsonNode part, Direction direction) {
        part.path("content")
                .forEachEntry((type, content) -> addSchema(
                        path + " > " + type.replaceFirst(";qs=.*", "").replace("*/*", "application/octet-stream"),
                        content.path("schema"),
                        direction,
                        Set.of()));
    }

    private void addSchema(String path, JsonNode schema, Direction direction, Set<String> enclosing) {
        facts.add(path);
        Set<String> entered = new HashSet<>(enclosing);
        if (schema.has("$ref") && entered.add(schema.path("$ref").asText())) {
            addSchema(path, resolve(schema), direction, entered);
        }
        Stream.of("allOf", "anyOf", "oneOf")
                .flatMap(keyword -> elements(schema.path(keyword)))
                .forEach(variant -> addSchema(path, variant, direction, enclosing));
        addValues(path, schema, direction);
        if (schema.has("items")) {
            addSchema(path + " > []", schema.path("items"), direction, enclosing);
        }
        if (schema.path("additionalProperties").isObject()) {
            addSchema(path + " > {}", schema.path("additionalProperties"), direction, enclosing);
        }
        schema.path("properties")
                .forEachEntry((name, property) -> addSchema(path + " > " + name, property, direction, enclosing));
        for (JsonNode name : schema.path("required")) {
            facts.add(path + " > " + name.asText() + (direction == Direction.REQUEST ? " > !required" : " > :always"));
        }
    }

    private void addValues(String path, JsonNode schema, Direction direction) {
        JsonNode types = schema.path("type");
        (types.isTextual() ? Stream.of(types) : elements(types))
                .map(JsonNode::asText)
                .forEach(type -> {
                    // A nullable value in a response is a requirement on the caller, which must handle it.
                    boolean isDemand = type.equals("null") && direction == Direction.ANSWER;
                    facts.add(path + (isDemand ? " > !" : " > :") + type);
                });
        schema.path("enum").forEach(constant -> facts.add(path + " > =" + constant.asText()));
        if (direction == Direction.REQUEST) {
            CONSTRAINTS.stream()
                    .filter(schema::has)
                    .forEach(keyword -> facts.add(path + " > !" + keyword + " " + schema.path(keyword)));
            if (schema.has("enum")) {
                facts.add(path + " > !enumerated");
            }
        }
    }

    private JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? document.at(node.path("$ref").asText().substring(1)) : node;
    }

    private static Stream<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }
}
