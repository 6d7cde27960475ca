package io.convoy.cli.commands;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.output.ProgressBoard;
import io.convoy.migration.provision.NodeSwapPlanner;
import io.convoy.web.api.runs.RunDetail;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator starts and deletes nodes by hand. The nodes are plain listening sockets. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ManualProvisioningTest {

    private static final String INVENTORY = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: %1$s
            clusters:
              - name: %1$s
                kind: kafka
                version: 3.9.2
                datacenters:
                  - {name: %2$s, provider: %2$s, region: %1$s, nodes: [{name: %2$s-1, address: %3$s, rack: a}]}
                target:
                  strategy: test-swap-nodes
                  settings: {ssl.key.password: "${env:KEY_PASSWORD}", note: "{{ 7 * 7 }} on ${node.name}"}
                  datacenters:
                    - name: %4$s
                      replaces: %2$s
                      provider: %4$s
                      region: %1$s
                      nodes: [{name: %4$s-1, address: %5$s, rack: b, nodeSize: n2-standard-4}]
            """;

    private final String cluster = "hand-" + UUID.randomUUID().toString().substring(0, 8);
    private final String firstMove = INVENTORY.formatted(cluster, "aws", "127.94.1.1", "gcp", "127.94.2.1");

    @TempDir
    Path directory;

    @AfterEach
    void forgetTheProgram() {
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void eachActionIsShownEverywhereAndTheInventoryFollowsTheMove() throws IOException {
        importAndPlan(firstMove);
        run("approve", cluster, "--comment", "read");
        ProgramCalls.putProgram(
                        "limits: {clusters: 1}\nwaves: [{name: " + cluster + ", select: 'region=aws/" + cluster + "'}]")
                .then()
                .statusCode(200);
        run("wave", "start", cluster);

        awaitEverywhere(
                "Start mirror-maker 3.9.2 as gcp-1 (127.94.2.1) in datacenter gcp, rack b, provider gcp",
                "${env:KEY_PASSWORD}",
                "port 18583.");
        assertThat(run("today")).contains("Start nodes of " + cluster);
        assertThat(run("explain", cluster)).contains("waits for the operator").doesNotContain("It is moving");
        assertThat(CliRunner.run("answer", cluster, "020-delete").err())
                .as("a deletion is not confirmed in advance")
                .contains("does not ask for an answer");

        try (ServerSocket started = listen("127.94.2.1")) {
            assertThat(started.isBound()).isTrue();
            awaitEverywhere("on aws-1 (127.94.1.1) and delete its data", "does not show that it is deleted");
        }
        assertThat(run("today")).contains("Delete nodes of " + cluster);
        assertThat(run("explain", cluster)).contains("Are these nodes deleted");
        run("answer", cluster, "--comment", "disk wiped");
        awaitSuccesses(1);

        assertThat(get("/api/v1/clusters/" + cluster + "/evidence").asString())
                .contains("The operator confirmed the deletion: disk wiped");
        assertThat(stored().getList("summary.regions")).containsExactly("gcp/" + cluster);
        assertThat(stored().getString("summary.wave"))
                .as("the wave that selected it by its old region")
                .isEqualTo(cluster);
        assertThat(stored().getString("cluster.target")).isNull();

        assertThat(importFile(firstMove)).contains("it has moved", "1 unchanged");
        assertThat(stored().getList("summary.regions")).containsExactly("gcp/" + cluster);

        importAndPlan(INVENTORY.formatted(cluster, "gcp", "127.94.2.1", "aws", "127.94.3.1"));
        run("approve", cluster, "--comment", "back again");
        awaitEverywhere("as aws-1 (127.94.3.1)");
        try (ServerSocket started = listen("127.94.3.1")) {
            assertThat(started.isBound()).isTrue();
            awaitEverywhere("on gcp-1 (127.94.2.1) and delete its data");
        }
        run("answer", cluster);
        awaitSuccesses(2);
        assertThat(stored().getString("cluster.datacenters[0].nodes[0].address"))
                .isEqualTo("127.94.3.1");
    }

    @Test
    void ordersAreWrittenAsFilesAndAsVariables() throws IOException {
        importAndPlan(firstMove);
        Path orders = directory.resolve("orders");

        assertThat(run("orders", cluster, "--write", orders.toString(), "-o", "csv"))
                .contains("gcp-1", "n2-standard-4", "http=18583");

        assertThat(orders.resolve("gcp-1/mm2.properties"))
                .content()
                .contains("listeners=http://127.94.2.1:18583\n", "ssl.key.password=${env:KEY_PASSWORD}\n");
        JsonPath order = JsonPath.from(orders.resolve("gcp-1/order.json").toFile());
        assertThat(order.getMap("placement"))
                .containsOnly(
                        Map.entry("datacenter", "gcp"),
                        Map.entry("rack", "b"),
                        Map.entry("nodeSize", "n2-standard-4"),
                        Map.entry("provider", "gcp"),
                        Map.entry("region", cluster));
        assertThat(order.getList("secrets")).containsExactly("env:KEY_PASSWORD");
        assertThat(JsonPath.from(orders.resolve("convoy.auto.tfvars.json").toFile())
                        .getString("nodes.'gcp-1'.settings.note"))
                .isEqualTo("{{ 7 * 7 }} on gcp-1");
        assertThat(JsonPath.from(orders.resolve("ansible-inventory.json").toFile())
                        .getMap("mirror_maker.hosts.'gcp-1'.convoy_order.settings.note"))
                .containsOnly(Map.entry("__ansible_unsafe", "{{ 7 * 7 }} on gcp-1"));
    }

    @Test
    void anUnknownProvisionerBlocksThePlanAndItsOrdersAreNotWritten() throws IOException {
        importFile(firstMove.replace("      settings:", "      provisioner: gcp-eu\n      settings:"));

        CliRunner.CommandOutput plan = CliRunner.run("plan", cluster, "--directory", directory.toString());
        CliRunner.CommandOutput orders = CliRunner.run(
                "orders", cluster, "--write", directory.resolve("orders").toString());

        assertThat(plan.exitCode()).isEqualTo(2);
        assertThat(plan.out().strip().lines().toList())
                .last()
                .asString()
                .contains("CONVOY_PROVISION_PROVISIONERS_GCP_EU_COMMAND");
        assertThat(orders.exitCode()).isEqualTo(2);
        assertThat(directory.resolve("orders")).doesNotExist();
    }

    @Test
    void aPlanIsStaleOnceTheChosenSettingsChange() throws IOException {
        importAndPlan(firstMove);
        importFile(firstMove.replace("7 * 7", "8"));

        assertThat(CliRunner.run("approve", cluster, "--comment", "read").err())
                .contains("stale", "target.settings.note");
    }

    private void awaitEverywhere(String... phrases) {
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            assertThat(run("explain", cluster)).contains(phrases);
            assertThat(run("today")).contains(phrases);
            String id = get("/api/v1/runs?cluster=" + cluster).path("items[0].id");
            for (String page : List.of("/ui", "/ui/clusters/" + cluster, "/ui/runs/" + id)) {
                assertThat(get(page).asString()).as(page).contains(phrases);
            }
            StringWriter watched = new StringWriter();
            new ProgressBoard(new PrintWriter(watched))
                    .show(List.of(ApiResponses.read(get("/api/v1/runs/" + id).as(JsonNode.class), RunDetail.class)));
            assertThat(watched.toString()).contains(phrases);
        });
    }

    private void awaitSuccesses(int count) {
        await().atMost(Duration.ofMinutes(2))
                .until(() -> get("/api/v1/runs?state=SUCCEEDED&cluster=" + cluster)
                                .jsonPath()
                                .getList("items")
                                .size()
                        == count);
    }

    private JsonPath stored() {
        return given().get("/api/v1/clusters/" + cluster).jsonPath();
    }

    private void importAndPlan(String inventory) throws IOException {
        importFile(inventory);
        run("plan", cluster, "--directory", directory.toString());
    }

    private String importFile(String inventory) throws IOException {
        return run(
                "import",
                Files.writeString(directory.resolve("fleet.yaml"), inventory).toString());
    }

    private static ServerSocket listen(String address) throws IOException {
        return new ServerSocket(NodeSwapPlanner.PORT, 100, InetAddress.getByName(address));
    }

    private static String run(String... words) {
        CliRunner.CommandOutput answer = CliRunner.run(words);
        assertThat(answer.exitCode()).as(answer.err()).isZero();
        return answer.out();
    }
}
