package io.convoy.web.api.description;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.InstalledPrograms;
import io.convoy.PostgresForTests;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Json;
import io.convoy.migration.schema.freeze.FakeGuard;
import io.convoy.web.api.ApiClusters;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class GeneratedClientTest {

    private static final String GENERATOR = "openapi-python-client";

    @Inject
    FakeGuard guard;

    @TempDir
    Path directory;

    @Test
    void aGeneratedClientPollsWaitsUsesAPermitAndImports() throws Exception {
        InstalledPrograms.require(GENERATOR);
        Path python =
                InstalledPrograms.find(GENERATOR).orElseThrow().toRealPath().resolveSibling("python3");
        Files.writeString(directory.resolve("openapi.json"), readDocument());
        // The generator does not know YAML, which one operation returns.
        Files.writeString(
                directory.resolve("config.yaml"),
                "{post_hooks: [], content_type_overrides: {application/yaml: text/plain}}");
        ClusterName cluster = ApiClusters.importNewCluster();
        guard.addNode(cluster, "127.67.0.1", true);

        String warnings = run(
                GENERATOR,
                "generate",
                "--path=openapi.json",
                "--config=config.yaml",
                "--meta=none",
                "--output-path=convoy");

        assertThat(warnings).doesNotContain("will not be generated", "will be omitted", "Unable to");
        try {
            run(
                    python.toString(),
                    Path.of("src/test/manual/api/generated_client.py")
                            .toAbsolutePath()
                            .toString(),
                    "http://127.0.0.1:" + RestAssured.port,
                    cluster.value());
        } finally {
            given().delete("/api/v1/clusters/" + cluster + "/schema-freeze");
        }
    }

    @Test
    void everyAnswerHasASchemaAndMethodsKeepTheirNames() {
        Json.parse(readDocument())
                .path("paths")
                .forEachEntry((path, item) -> item.forEachEntry((method, operation) -> {
                    String name = method + " " + path;
                    assertThat(operation.has("operationId"))
                            .as("an id renames the generated method of " + name)
                            .isFalse();
                    assertThat(operation.path("responses").fieldNames())
                            .toIterable()
                            .as(name)
                            .anyMatch(status -> status.startsWith("2"));
                    operation.path("responses").forEachEntry((status, response) -> {
                        if (!Set.of("202", "204", "304").contains(status)) {
                            assertThat(response.path("content"))
                                    .as(name + " " + status)
                                    .isNotEmpty()
                                    .noneMatch(content -> content.path("schema").isEmpty());
                        }
                    });
                }));
    }

    @Test
    void anAnswerThatDiffersFromTheDocumentIsNoticed() {
        OpenApiContract contract = new OpenApiContract(readDocument());
        String path = "/api/v1/clusters/a/status";
        String body = "{\"asOf\": null, \"version\": null, \"nodes\": [{\"name\": 1, \"colour\": 2}]}";

        assertThat(contract.findMismatches("GET", path, 200, "application/json", () -> body))
                .hasSize(3);
        assertThat(contract.findMismatches("GET", path, 201, "application/json", () -> "{}"))
                .hasSize(1);
        assertThat(contract.findMismatches("GET", path, 200, "text/csv", () -> ""))
                .hasSize(1);
        assertThat(RestAssured.filters()).as("the filter of AnswerValidation").isNotEmpty();
    }

    private static String readDocument() {
        return get("/q/openapi?format=json").asString();
    }

    private String run(String... command) throws Exception {
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("PYTHONPATH", directory.toString());
        int exitCode = builder.start().waitFor();
        String text = Files.readString(output);
        assertThat(exitCode).as(text).isZero();
        return text;
    }
}
