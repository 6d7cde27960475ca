package io.convoy.compatibility;

import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.PostgresForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Generated clients name their types after OpenAPI's schemas, so a released name must keep its meaning. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class SchemaNamesTest {
    private static final Path RELEASED = Path.of("src/test/resources/compatibility/releases/0.3.0/openapi.json");
    private static final String SCHEMAS = "/components/schemas";

    /** Releases described these as objects, but always sent strings. */
    private static final Set<String> STRINGS = Set.of("ClusterName", "RunId", "Selector", "StepId");

    @Test
    void everyReleasedSchemaKeepsItsNameAndNoNewOneIsNumbered() throws IOException {
        JsonNode released = Release.parse(Files.readString(RELEASED)).at(SCHEMAS);
        JsonNode current =
                Release.parse(get("/q/openapi?format=json").asString()).at(SCHEMAS);

        released.forEachEntry((name, schema) -> assertThat(listFacts(current.path(name)))
                .as("the schema %s; a renamed class needs @Schema(name)", name)
                .containsAll(STRINGS.contains(name) ? List.of("exists: true") : listFacts(schema)));
        assertThat(current.fieldNames())
                .toIterable()
                .filteredOn(name -> !released.has(name))
                .as("a class whose name is taken needs @Schema(name)")
                .noneMatch(name -> name.matches(".*\\d"));
    }

    private static List<String> listFacts(JsonNode schema) {
        List<String> facts = new ArrayList<>(List.of("exists: " + schema.isObject()));
        schema.path("enum").forEach(constant -> facts.add(constant.asText()));
        // Releases also described numbers of seconds as a Duration.
        schema.path("properties")
                .forEachEntry((name, property) -> facts.add(name
                        + property.findValuesAsText("$ref").stream()
                                .filter(reference -> !reference.endsWith("/Duration"))
                                .toList()));
        return facts;
    }
}
