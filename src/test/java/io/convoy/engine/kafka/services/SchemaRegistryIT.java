package io.convoy.engine.kafka.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import io.convoy.inventory.model.KafkaService.Kind;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.PlannedService;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The steps that move a registry, against a real Apicurio Registry. It keeps its schemas in memory, so each start is a new, empty registry. */
@Tag("nightly")
@Timeout(900)
class SchemaRegistryIT {

    private static final String VERSION = "2.3.1.Final";
    private static final String ADDRESS = "127.35.9.1";
    private static final String URL = "http://" + ADDRESS + ":8081";
    private static final String CONFLUENT_API = "/apis/ccompat/v6";
    private static final PlannedService REGISTRY =
            new PlannedService(Kind.SCHEMA_REGISTRY, "schemas", "data", false, Optional.empty());

    @Test
    void registeringTheSchemasAgainChangesTheirIdsAndImportingThemDoesNot(@TempDir Path directory) throws Exception {

        assertThat(new ProcessBuilder("tar", "xzf", download().toString(), "-C", directory.toString())
                        .start()
                        .waitFor())
                .isZero();
        ServiceWorld world =
                new ServiceWorld("{name: schemas, kind: schema-registry, url: '" + URL + CONFLUENT_API + "'}");

        ServiceProcess old = start(directory);
        register(old, "orders-value", "Order");
        assertThat(world.stop(REGISTRY)).asString().contains("Stop the schema registry schemas in old");
        register(old, "clicks-value", "Click");
        assertThat(world.stop(REGISTRY)).isInstanceOf(Outcome.NeedsOperator.class);
        byte[] export = old.get("/apis/registry/v2/admin/export");
        old.stop();
        assertThat(world.stop(REGISTRY)).isInstanceOf(Outcome.Waiting.class);
        world.now = world.now.plus(StopServiceHandler.MIN_OUTAGE);
        assertThat(world.stop(REGISTRY)).isInstanceOf(Outcome.Done.class);
        assertThat(world.start(REGISTRY)).asString().contains("Start the schema registry schemas");

        ServiceProcess renumbered = start(directory);
        register(renumbered, "clicks-value", "Click");
        register(renumbered, "orders-value", "Order");
        Outcome refused = world.start(REGISTRY);
        renumbered.stop();
        assertThat(StepObjections.listIn(refused))
                .containsExactly(StepObjection.loss(
                        "schemas",
                        "schemas",
                        "clicks-value/1 has id 1 instead of 2, orders-value/1 has id 2 instead of 1"));

        ServiceProcess imported = start(directory);
        imported.post("/apis/registry/v2/admin/import", "application/zip", export);
        Outcome accepted = world.start(REGISTRY);
        imported.stop();
        assertThat(accepted)
                .isInstanceOf(Outcome.Done.class)
                .asString()
                .contains("has its 2 schema versions with the same id");
    }

    private static Path download() throws ArtifactResolutionException {
        try (Context maven = Runtimes.INSTANCE
                .getRuntime()
                .create(ContextOverrides.create().withUserSettings(true).build())) {
            ArtifactRequest request = new ArtifactRequest(
                    new DefaultArtifact("io.apicurio:apicurio-registry-app:tar.gz:all:" + VERSION),
                    maven.remoteRepositories(),
                    null);
            return maven.repositorySystem()
                    .resolveArtifact(maven.repositorySystemSession(), request)
                    .getArtifact()
                    .getFile()
                    .toPath();
        }
    }

    private static ServiceProcess start(Path directory) throws IOException {
        return new ServiceProcess(
                URL,
                CONFLUENT_API + "/subjects",
                directory.resolve("registry.log"),
                List.of(
                        "-Dquarkus.http.host=" + ADDRESS,
                        "-Dquarkus.http.port=8081",
                        "-jar",
                        "apicurio-registry-app-" + VERSION + "-runner.jar"));
    }

    private static void register(ServiceProcess registry, String subject, String record) throws Exception {
        String schema = "{\"type\": \"record\", \"name\": \"" + record + "\", \"fields\": []}";
        registry.post(
                CONFLUENT_API + "/subjects/" + subject + "/versions",
                "application/vnd.schemaregistry.v1+json",
                new ObjectMapper().writeValueAsBytes(Map.of("schema", schema)));
    }
}
