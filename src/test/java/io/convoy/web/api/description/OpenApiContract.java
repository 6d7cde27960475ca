package io.convoy.web.api.description;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import io.convoy.common.base.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares answers with an OpenAPI document. A property that a schema does not name is a mismatch too. */
final class OpenApiContract {

    private static final String SCHEMAS = "urn:convoy:schemas";

    private final JsonNode document;
    private final JsonSchemaFactory factory;
    private final Map<String, Pattern> pathPatterns = new HashMap<>();
    private final Map<JsonNode, JsonSchema> schemas = new ConcurrentHashMap<>();

    OpenApiContract(String json) {
        document = Json.parse(json.replace("#/components/schemas/", SCHEMAS + "#/$defs/"));
        JsonNode components = document.at("/components/schemas");
        components.valueStream().filter(schema -> schema.has("properties")).forEach(schema -> ((ObjectNode) schema)
                .put("additionalProperties", false));
        factory = JsonSchemaFactory.getInstance(
                SpecVersion.VersionFlag.V202012,
                builder -> builder.schemaLoaders(
                        loaders -> loaders.schemas(Map.of(SCHEMAS, Json.write(Map.of("$defs", components))))));
        document.path("paths")
                .forEachEntry(
                        (path, item) -> pathPatterns.put(path, Pattern.compile(path.replaceAll("\\{\\w+}", "[^/]+"))));
    }

    /** Returns no mismatch for a route that the document omits, such as a page. Only a JSON body is read, because a stream never ends. */
    List<String> findMismatches(String method, String path, int status, String contentType, Supplier<String> body) {
        String verb = method.toLowerCase(Locale.ROOT);
        JsonNode paths = document.path("paths");
        return pathPatterns.entrySet().stream()
                .filter(entry -> entry.getValue().matcher(path).matches())
                .map(Map.Entry::getKey)
                .filter(template -> paths.path(template).has(verb))
                // A literal segment sorts before a variable.
                .sorted()
                .limit(1)
                .flatMap(template -> compare(
                                paths.path(template).path(verb).path("responses"),
                                status,
                                contentType.replaceFirst(";.*", ""),
                                body)
                        .map(mismatch -> method + " " + template + " " + status + ": " + mismatch))
                .distinct()
                .toList();
    }

    private Stream<String> compare(JsonNode responses, int status, String type, Supplier<String> body) {
        String code = String.valueOf(status);
        JsonNode response = responses.path(status < 400 || responses.has(code) ? code : "default");
        if (response.isMissingNode()) {
            return Stream.of("the status is not documented");
        }
        if (type.isEmpty() && (status >= 400 || !response.has("content"))) {
            return Stream.empty();
        }
        JsonNode schema = response.path("content").path(type).path("schema");
        if (schema.isEmpty()) {
            return Stream.of("there is no schema for '" + type + "'");
        }
        return type.endsWith("json")
                ? schemas.computeIfAbsent(schema, factory::getSchema).validate(Json.parseOrMissing(body.get())).stream()
                        .map(error -> error.getMessage().replaceAll("\\[\\d+]", "[]"))
                : Stream.empty();
    }
}
