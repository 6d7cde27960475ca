package io.convoy.migration.provision.adapters;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.common.base.ClusterName;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.ProvisionState.Failed;
import io.convoy.migration.provision.files.OrderDocument;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs real shell scripts as provisioners, configured by environment variables as in production. */
class ProvisionerProgramTest {

    private static final String NAMED = "CONVOY_PROVISION_PROVISIONERS_GCP_EU_";

    private static final NodeOrder ORDER = new NodeOrder(
            new ClusterName("events"),
            "b1",
            new NodeOrder.Placement("new", "a", Optional.empty()),
            Optional.of("127.93.94.1"),
            "kafka",
            "3.9.2",
            Map.of("ssl.key.password", "${env:STORE}"));

    /** Keeps the node's state in a file beside itself. */
    private static final String CORRECT = """
            case $1 in provide) echo present;; stop) echo stopped;; retire) echo absent;; *) cat "$0.state" || echo absent;; esac >"$0.next" 2>/dev/null
            mv "$0.next" "$0.state"
            printf '{"state": "%s", "address": "127.93.94.1"}' "$(cat "$0.state")"
            """;

    private final Map<String, String> server = new HashMap<>(Map.of(
            "PATH", System.getenv("PATH"),
            "CONVOY_CASSANDRA_PASSWORD", "superuser-secret",
            "QUARKUS_DATASOURCE_PASSWORD", "database-secret",
            "EVENTS_CQL", "app:login-secret",
            "STORE", "store-secret",
            "CLOUD_PROJECT", "acme"));

    private final List<String> report = new ArrayList<>();

    @TempDir
    Path directory;

    @Test
    void aNamedProvisionerGetsOnlyTheVariablesThatAreListed() throws IOException {
        server.put(NAMED + "ENVIRONMENT", "CLOUD_PROJECT,NOT_SET,ZONE=b");

        assertThat(named("").environment().variables()).isEqualTo(Map.of("CLOUD_PROJECT", "acme", "ZONE", "b"));
        assertThat(named("echo \"$ZONE/$HOME/$EVENTS_CQL\" >&2; echo '{\"state\": \"absent\"}'")
                        .readState(ORDER)
                        .diagnostics())
                .isEqualTo("b//");
    }

    @Test
    void theUnnamedCommandInheritsEverythingButConvoysSecrets() {
        server.put("CONVOY_HOME", "/var/lib/convoy");

        assertThat(ProgramEnvironment.inheritWithoutSecrets(server, name -> name.endsWith("_CQL"))
                        .variables())
                .containsOnlyKeys("PATH", "STORE", "CLOUD_PROJECT", "CONVOY_HOME");
    }

    @Test
    void theSettingsAndFieldsOfTheFirstReleaseStillWork() throws IOException {
        server.put(
                "CONVOY_PROVISION_COMMAND",
                "/bin/sh," + script("cat >\"$0.$1\"; env >\"$0.env\"; echo '{\"state\": \"underway\"}'"));

        assertThat(programs().requireProgram("command").provide(ORDER)).isInstanceOf(ProvisionState.Underway.class);

        JsonNode order =
                new ObjectMapper().readTree(directory.resolve("script.provide").toFile());
        assertThat(List.of(
                        "/cluster",
                        "/node",
                        "/placement/datacenter",
                        "/placement/rack",
                        "/placement/nodeSize",
                        "/address",
                        "/software",
                        "/version",
                        "/settings/ssl.key.password"))
                .map(field -> order.at(field).asText())
                .containsExactly("events", "b1", "new", "a", "null", "127.93.94.1", "kafka", "3.9.2", "${env:STORE}");
        assertThat(directory.resolve("script.env"))
                .content()
                .contains("PATH=")
                .doesNotContain("superuser-secret", "database-secret", "login-secret");
    }

    @Test
    void standardErrorFollowsTheReasonWithSecretsMasked() throws IOException {
        server.put(NAMED + "ENVIRONMENT", "STORE");

        assertThat(named("echo \"Quota CPUS exceeded, using $STORE\" >&2; exit 3")
                        .provide(ORDER))
                .isEqualTo(new Failed(
                        "'provide' for b1 ended with exit code 3\nStandard error: Quota CPUS exceeded, using ***"));
    }

    @Test
    void aResponseThatIsNotAStateIsShown() throws IOException {
        assertThat(named("echo Creating...").provide(ORDER))
                .isInstanceOfSatisfying(Failed.class, failed -> assertThat(failed.reason())
                        .contains("must print one JSON object", "Standard output: Creating..."));
    }

    @Test
    void aProgramThatDoesNotAnswerFails() throws IOException {
        server.put(NAMED + "TIMEOUT", "1s");

        assertThat(named("/bin/sleep 600").provide(ORDER))
                .isInstanceOfSatisfying(
                        Failed.class, failed -> assertThat(failed.reason()).contains("did not answer within 1 s"));
    }

    @Test
    void onlyAProgramThatDeclaresItIsAskedToUpdateSeeds() throws IOException {
        String program = "/bin/cat > \"$0.$1\"; echo '{\"state\": \"present\"}'";
        assertThat(named(program).findSeedUpdater()).isEmpty();

        server.put(NAMED + "SEEDS", "true");
        NodeOrder order = new NodeOrder(
                ORDER.cluster(),
                "orders-1",
                ORDER.placement(),
                ORDER.address(),
                "cassandra",
                "5.0.9",
                Map.of("seeds", "127.0.2.1"));

        assertThat(named(program).findSeedUpdater().orElseThrow().updateSeeds(order))
                .isInstanceOf(ProvisionState.Present.class);
        assertThat(directory.resolve("script.seeds")).content().contains("\"seeds\":\"127.0.2.1\"", "\"files\":{}");
    }

    @Test
    void theCheckPassesACorrectProgram() throws IOException {
        assertThat(checkLifecycle(CORRECT)).as("%s", report).isTrue();
    }

    @Test
    void theCheckFailsAProgramThatCallsAStoppedNodeAbsent() throws IOException {
        assertThat(checkLifecycle(CORRECT.replace("echo stopped", "echo absent")))
                .isFalse();
        assertThat(report).anyMatch(line -> line.startsWith("FAILED  stop reaches stopped"));
    }

    @Test
    void theCheckNeverTouchesANodeThatExists() throws IOException {
        Files.writeString(directory.resolve("script.state"), "present\n");

        assertThat(checkLifecycle(CORRECT)).isFalse();
        assertThat(directory.resolve("script.state")).hasContent("present");
    }

    private boolean checkLifecycle(String text) throws IOException {
        server.put(NAMED + "ENVIRONMENT", "PATH");
        named(text);
        return new ProtocolCheck(config(), server, "gcp-eu", OrderDocument.of(ORDER), report::add)
                .checkLifecycle(Duration.ZERO, Clock.systemUTC(), () -> {});
    }

    private ProvisionerProgram named(String text) throws IOException {
        server.put(NAMED + "COMMAND", "/bin/sh," + script(text));
        return programs().requireProgram("gcp-eu");
    }

    private Path script(String text) throws IOException {
        return Files.writeString(directory.resolve("script"), text);
    }

    private ConfiguredPrograms programs() {
        return new ConfiguredPrograms(config(), server);
    }

    private Config config() {
        return new SmallRyeConfigBuilder()
                .withSources(new EnvConfigSource(server, 300))
                .build();
    }
}
