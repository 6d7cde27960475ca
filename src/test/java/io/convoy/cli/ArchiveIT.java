package io.convoy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.HostileServer;
import io.convoy.LocalServers;
import io.convoy.cli.client.ConvoyClient;
import io.restassured.RestAssured;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The server and the client commands of the unpacked archive. {@link DemoMigrationIT} runs its demo. */
@Timeout(600)
class ArchiveIT {

    private static final String VERSION = System.getProperty("convoy.version");

    private static UnpackedArchive archive;

    @BeforeAll
    static void unpack(@TempDir Path directory) throws Exception {
        archive = UnpackedArchive.unpackInto(directory);
    }

    @Test
    void theArchiveHasTheManualTheLicenceAndPostgresForEveryPlatform() {
        for (String file : new String[] {
            "LICENSE", "NOTICE", "CHANGELOG.md", "docs/getting-started/install.md", "k8s/rbac/old.yaml"
        }) {
            assertThat(archive.root().resolve(file)).isRegularFile();
        }
        assertThat(archive.root().resolve("k8s/api-server/install")).isExecutable();
        assertThat(archive.root().resolve("lib/lib/main"))
                .isDirectoryContaining("glob:**binaries-linux-amd64*")
                .isDirectoryContaining("glob:**binaries-linux-arm64v8*")
                .isDirectoryContaining("glob:**binaries-darwin*");
    }

    @Test
    void theVersionNamesTheCommit() throws Exception {
        String commit = Files.exists(Path.of(".git")) ? "[0-9a-f]{8}(, modified)?" : "unknown";

        assertThat(run(archive.command("--version")).strip())
                .matches("convoy " + VERSION + " \\(commit " + commit + "\\)");
    }

    @Test
    void theServerImportsASampleInventoryAndSurvivesAHostileBroker() throws Exception {
        int port = LocalServers.findFreePort();
        String url = "http://127.0.0.1:" + port;
        Path log = archive.link().resolveSibling("server.log");
        ProcessBuilder up = archive.command("up").redirectOutput(log.toFile());
        up.environment().put("CONVOY_PORT", Integer.toString(port));
        // As in the container, the server would exit if it allocated the answer that the broker announces.
        up.environment().put("CONVOY_JAVA_OPTS", "-Xmx384m -XX:+ExitOnOutOfMemoryError");
        Process server = up.start();
        try {
            await().atMost(Duration.ofMinutes(5))
                    .failFast(() -> assertThat(server.isAlive())
                            .as(Files.readString(log))
                            .isTrue())
                    .ignoreExceptions()
                    .until(() -> RestAssured.get(url + "/q/health/ready").statusCode() == 200);
            assertOnlyTheRequestToAHostileBrokerFails(new ConvoyClient(URI.create(url), Optional.empty()), log);

            ProcessBuilder client = archive.command(
                    "import", archive.root().resolve("inventory/demo.yaml").toString());
            client.environment().put("CONVOY_URL", url);
            run(client);

            assertThat(RestAssured.get(url + "/ui/clusters").asString()).contains("orders", "payments");
            assertThat(RestAssured.get(url + "/q/openapi?format=json")
                            .jsonPath()
                            .getString("info.version"))
                    .isEqualTo(VERSION);
        } finally {
            server.destroy();
            server.waitFor();
        }
    }

    private static void assertOnlyTheRequestToAHostileBrokerFails(ConvoyClient client, Path log) {
        try (HostileServer broker = new HostileServer(HostileServer.Behaviour.WEB)) {
            String address = "127.0.0.1:" + broker.port();

            assertThatThrownBy(() -> client.post("/inventory/discoveries", Map.of("address", "kafka://" + address)))
                    .hasMessageContaining(address);
        }
        assertThat(log).content(StandardCharsets.UTF_8).contains("announced an answer of 1213486160 bytes");
        assertThat(client.get("/clusters").path("items")).isEmpty();
    }

    private static String run(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
