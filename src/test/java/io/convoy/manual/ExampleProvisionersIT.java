package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** Runs {@code docs/examples/provisioners} with the real ssh, Ansible and OpenTofu. A small process stands in for the server. */
@Tag("manual")
@Tag("release")
class ExampleProvisionersIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ADDRESS = "127.72.5.1";
    private static final String HOST_THAT_IS_DOWN = "127.72.9.9";

    /** Ansible, OpenTofu and a shell would each change this text if they evaluated it. */
    private static final String TEMPLATE_TEXT = "{{ 6 * 7 }} ${var.x} %{ if } $(echo x) `echo y` $HOME";

    private static final String SECRET = "s3cret it's \"quoted\" back\\slash {{ 6 * 7 }} $HOME";

    @RegisterExtension
    final OperatorShell shell = new OperatorShell("provisioners");

    @BeforeEach
    void copyTheExamples() {
        ExampleTools.requireSsh(shell);
        // The system's Python comes first: a version manager's shim takes longer than the wrapper itself.
        shell.run(shell.localize(
                "export PATH=/opt/convoy:/usr/bin:$PATH; cp -r /opt/convoy/docs/examples/provisioners ."));
        ExampleTools.writeSiteFiles(shell, "provisioners/stand-in");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shell", "ansible", "opentofu"})
    void passesTheLifecycleCheckAndInstallsFilesAsTheyAre(String backend) throws IOException {
        requireToolsOf(backend);
        saveOrder(newNode());
        shell.saveFile("secret.txt", SECRET);
        shell.run("""
                export CONVOY_PROVISION_PROVISIONERS_EXAMPLE_COMMAND=$PWD/provisioners/wrapper.py,%s
                export CONVOY_PROVISION_PROVISIONERS_EXAMPLE_ENVIRONMENT=PATH,HOME,STORE_PASSWORD
                export STORE_PASSWORD=$(cat secret.txt)
                """.formatted(backend));

        shell.run("convoy provisioner check example --lifecycle --order order.json");

        Path installed = host().resolve("seen");
        Map<String, String> yaml = new Yaml().load(Files.readString(installed.resolve("cassandra.yaml")));
        assertThat(yaml).isEqualTo(Map.of("cluster_name", TEMPLATE_TEXT, "keystore_password", SECRET));
        assertThat(readProperties(installed.resolve("server.properties")))
                .isEqualTo(Map.of("text", TEMPLATE_TEXT, "password", SECRET));
        assertThat(host().resolve("data")).isEmptyDirectory();
        assertThat(shell.run("grep -rl s3cret provisioners", 1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shell", "ansible", "opentofu"})
    void anOldNodeIsAbsentOnlyAfterItsDataWasDeleted(String backend) throws IOException {
        requireToolsOf(backend);
        Files.createDirectories(host().resolve("conf"));
        Files.createDirectories(host().resolve("data"));
        saveOrder(oldNode(ADDRESS));
        assertThat(stateAfter(backend, "look")).isEqualTo("stopped");
        shell.run("\"$TEST_SCRIPTS/provisioners/stand-in\" start " + ADDRESS);
        await().atMost(Duration.ofMinutes(1)).until(() -> stateAfter(backend, "look"), "present"::equals);

        assertThat(stateAfter(backend, "stop")).isEqualTo("stopped");
        assertThat(stateAfter(backend, "look")).isEqualTo("stopped");
        assertThat(host().resolve("data/starts")).exists();

        assertThat(stateAfter(backend, "retire")).isEqualTo("absent");
        assertThat(stateAfter(backend, "look")).isEqualTo("absent");
        assertThat(host().resolve("data")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shell", "ansible"})
    void retiringFailsOnAHostThatIsDownOrHasOtherDataDirectories(String backend) throws IOException {
        requireToolsOf(backend);
        saveOrder(oldNode(HOST_THAT_IS_DOWN));
        assertThat(stateAfter(backend, "retire")).isEqualTo("failed");
        assertThat(stateAfter(backend, "look")).isEqualTo("failed");

        saveOrder(oldNode(ADDRESS));
        JsonNode answer = answerAfter(backend, "retire");

        assertThat(answer.path("state").asText()).isEqualTo("failed");
        assertThat(answer.path("detail").asText())
                .contains(host().resolve("data").toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"shell", "opentofu"})
    void keptDataIsDeletedOnlyWhileItHasItsMarkAndNothingNewer(String backend) throws IOException {
        Path rows = Files.writeString(
                Files.createDirectories(host().resolve("data/shop")).resolve("rows"), "old");
        saveOrder(oldNode(ADDRESS));
        assertThat(answerAfter(backend, "stop").hasNonNull("mark")).isFalse();
        saveOrder(oldNode(ADDRESS).put("mark", "first"));
        assertThat(answerAfter(backend, "stop").path("mark").asText()).isEqualTo("first");

        saveOrder(oldNode(ADDRESS).put("mark", "second"));
        assertThat(answerAfter(backend, "retire").path("detail").asText()).contains("does not have the mark");
        saveOrder(oldNode(ADDRESS).put("mark", "first"));
        Files.setLastModifiedTime(rows, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(answerAfter(backend, "retire").path("detail").asText()).contains(rows.toString());
        assertThat(rows).exists();

        Files.setLastModifiedTime(rows, FileTime.from(Instant.EPOCH));
        assertThat(stateAfter(backend, "retire")).isEqualTo("absent");
        assertThat(host().resolve("data")).isEmptyDirectory();
    }

    @Test
    void newSeedsChangeOneLineAndNotTheNodesState() throws IOException {
        String yaml = "# seeds: a list\nseed_provider:\n  - parameters:\n      - seeds: \"LIST\"\nnum_tokens: 4\n";
        Path file = Files.createDirectories(host().resolve("conf")).resolve("cassandra.yaml");
        Files.writeString(file, yaml.replace("LIST", "127.72.1.1:7000"));
        ObjectNode order = oldNode(ADDRESS);
        order.putObject("settings").put("seeds", "127.72.5.1,127.72.5.2");
        saveOrder(order);

        assertThat(stateAfter("shell", "seeds")).isEqualTo("present");

        assertThat(file).hasContent(yaml.replace("LIST", "127.72.5.1,127.72.5.2"));
        assertThat(stateAfter("shell", "look")).isEqualTo("stopped");
    }

    @Test
    void aFailedJobIsReportedWithItsLogAndThenRepeated() throws IOException {
        saveOrder(newNode());

        JsonNode answer = answerAfter("shell", "provide");

        assertThat(answer.path("state").asText()).isEqualTo("failed");
        assertThat(answer.path("detail").asText()).contains("STORE_PASSWORD is not set");
        shell.run("export STORE_PASSWORD=now-set");
        assertThat(stateAfter("shell", "provide")).isEqualTo("present");
        assertThat(stateAfter("shell", "provide")).isEqualTo("present");
        assertThat(host().resolve("data/starts")).hasContent("start");
    }

    @Test
    void aSlowJobRunsOnceAndOutlivesItsCaller() throws IOException {
        shell.saveFile("provisioners/slow/run", """
                #!/bin/sh
                echo "$1" >> calls
                timeout 300 sh -c 'until [ -f go-on ]; do sleep 0.1; done'
                """);
        shell.run("chmod +x provisioners/slow/run");
        saveOrder(oldNode(ADDRESS));

        assertThat(call("slow", "stop").path("state").asText()).isEqualTo("underway");
        assertThat(call("slow", "stop").path("state").asText()).isEqualTo("underway");
        assertThat(call("slow", "look").path("state").asText()).isEqualTo("underway");
        shell.saveFile("go-on", "");

        assertThat(stateAfter("slow", "stop")).isEqualTo("stopped");
        assertThat(shell.directory().resolve("calls")).hasContent("stop");
    }

    @Test
    void secretFilesAreReadOnlyBelowTheConfiguredDirectory() throws IOException {
        shell.saveFile("secrets/store", "from-file\n");
        String reference = "file:" + shell.directory().resolve("secrets/store");
        ObjectNode order = newNode();
        order.putArray("secrets").add(reference);
        order.putObject("files").put("server.properties", "password=${" + reference + "}");
        saveOrder(order);
        String resolve = " provisioners/resolve_secrets.py < order.json";

        assertThat(shell.run("PROVISION_SECRETS_DIR=secrets" + resolve)).contains("password=from-file\"");
        assertThat(shell.run("PROVISION_SECRETS_DIR=provisioners" + resolve, 1)).doesNotContain("from-file");
        assertThat(shell.run(resolve, 1)).contains("PROVISION_SECRETS_DIR");
    }

    private void requireToolsOf(String backend) {
        if (backend.equals("ansible")) {
            ExampleTools.requireAnsible(shell);
        } else if (backend.equals("opentofu")) {
            ExampleTools.requireOpenTofu(shell);
        }
    }

    private String stateAfter(String backend, String verb) {
        return answerAfter(backend, verb).path("state").asText();
    }

    private JsonNode answerAfter(String backend, String verb) {
        return await().atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .until(
                        () -> call(backend, verb),
                        answer -> !answer.path("state").asText().equals("underway"));
    }

    /** The pipe would not close if the job kept the wrapper's output open. */
    private JsonNode call(String backend, String verb) throws IOException {
        return JSON.readTree(shell.run("provisioners/wrapper.py " + backend + " " + verb + " < order.json 2>&1 | cat"));
    }

    private static ObjectNode oldNode(String address) {
        ObjectNode order = JSON.createObjectNode()
                .put("cluster", "orders")
                .put("node", "orders-1")
                .put("address", address)
                .put("software", "cassandra")
                .put("version", "5.0.9");
        order.putObject("placement").put("datacenter", "dc1").put("rack", "rack1");
        order.putObject("ports").put("cql", 9042);
        order.putObject("settings");
        order.putArray("secrets");
        order.putObject("files");
        return order;
    }

    private static ObjectNode newNode() {
        ObjectNode order = oldNode(ADDRESS);
        order.putObject("settings").put("cluster_name", TEMPLATE_TEXT);
        order.putArray("secrets").add("env:STORE_PASSWORD");
        order.putObject("files")
                .put("cassandra.yaml", """
                        cluster_name: '%s'
                        keystore_password: "${env:STORE_PASSWORD}"
                        """.formatted(TEMPLATE_TEXT))
                .put("server.properties", "text=" + TEMPLATE_TEXT + "\npassword=${env:STORE_PASSWORD}\n");
        return order;
    }

    private void saveOrder(ObjectNode order) {
        shell.saveFile("order.json", order.toString());
    }

    private Path host() {
        return shell.root().resolve("hosts").resolve(ADDRESS);
    }

    private static Properties readProperties(Path file) throws IOException {
        Properties properties = new Properties();
        try (InputStream bytes = Files.newInputStream(file)) {
            properties.load(bytes);
        }
        return properties;
    }
}
