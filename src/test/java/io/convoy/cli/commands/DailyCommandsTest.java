package io.convoy.cli.commands;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.cli.commands.CliRunner.CommandOutput;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an operator's daily commands on clusters with the strategy {@code pretend}. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class DailyCommandsTest {

    private final String shop = "shop-" + UUID.randomUUID().toString().substring(0, 8);
    private final String blog = "blog" + shop.substring(4);

    @TempDir
    Path directory;

    @BeforeEach
    void twoClustersInAWave() throws IOException {
        given().body("""
                        apiVersion: convoy/v1
                        kind: Inventory
                        fleet: %1$s
                        defaults: {provider: lab, region: loopback}
                        clusters:
                          - name: %1$s
                            kind: kafka
                            version: 3.9.2
                            owner: {team: shop, contact: shop-oncall@example.com}
                            labels: {pretend: PT0S, pretend-gate: Continue, app: %1$s}
                            datacenters: [{name: old, racks: [{name: r1, nodes: 3}]}]
                            target: {strategy: pretend}
                          - name: %2$s
                            kind: kafka
                            version: 3.9.2
                            datacenters: [{name: old, racks: [{name: r1, nodes: 3}]}]
                            target: {strategy: pretend}
                        """.formatted(shop, blog))
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(200);
        Path program = Files.writeString(
                directory.resolve("program.yaml"),
                "limits: {clusters: 2}\nwaves: [{name: daily, clusters: [" + shop + ", " + blog + "]}]\n");
        assertThat(done("program", program.toString())).contains("name: \"daily\"");
    }

    @AfterEach
    void forgetTheProgram() {
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void aClusterIsPlannedApprovedStartedHeldPausedAndRolledBackByCommandsAlone() {
        assertThat(done("wave", "list", "-o", "csv")).contains("2 of 2 have no approved plan");
        assertThat(done("plan", shop, "--directory", directory.toString())).contains("Pretend: copying the data");
        assertThat(done("status", shop)).contains("not approved: convoy review " + shop);
        assertThat(done("approve", shop, "--comment", "read")).contains("Approved: " + shop + " revision 1");
        assertThat(done("review", shop)).contains("of shop, shop-oncall@example.com", "# Change plan: " + shop);

        assertThat(done("wave", "start", "daily")).contains("STARTED", "1 of 2 have no approved plan");
        await().atMost(Duration.ofMinutes(2))
                .until(() -> done("get", "runs", "--cluster", shop).contains(shop));

        assertThat(done("hold", shop, "--reason", "a look", "--until", "2h"))
                .contains("Held: cluster:" + shop + ", 1 cluster, until 2");
        assertThat(done("status", shop))
                .contains("Hold     cluster:" + shop, "a look", "Wave     daily", "always open");
        assertThat(done("release", shop)).contains("Released: cluster:" + shop);
        assertThat(done("release", shop)).contains("There was no hold on cluster:" + shop);

        assertThat(done("pause", shop, "--wait")).contains(shop + ": PAUSED");
        assertThat(done("rollback", shop, "--wait")).contains(shop + ": ROLLED_BACK");
        assertThat(CliRunner.run("answer", shop).err()).contains("no step waits for an answer now");
        assertThat(done("wave", "list", "daily", "-o", "csv")).contains("ROLLED_BACK", "convoy plan " + blog);
        assertThat(done("events", "--last", "50")).contains("hold.set", "hold.removed", "wave.started");
    }

    @Test
    void aClusterIsSkippedAndUnskippedAndAnApprovalIsWithdrawn() {
        assertThat(done("skip", blog, "--reason", "sold")).contains("convoy retry " + blog);
        assertThat(done("explain", blog)).contains("skipped");
        assertThat(done("retry", blog)).contains(blog + " starts again");
        done("plan", blog, "--directory", directory.toString());
        done("approve", blog);

        assertThat(done("approval", "withdraw", blog)).contains("Withdrawn");

        assertThat(done("explain", blog)).doesNotContain("skipped");
        assertThat(done("status", blog)).contains("not approved");
    }

    @Test
    void aBlockedPlanIsReportedFirstAndNotAsAwaitingApproval() throws IOException {
        given().body("""
                        {"apiVersion": "convoy/v1", "kind": "Inventory", "fleet": "%1$s", "clusters": [{"name": "%1$s", "kind": "kafka", "version": "3.9.2",
                          "labels": {"pretend": "soon"}, "target": {"strategy": "pretend"},
                          "datacenters": [{"name": "old", "provider": "lab", "region": "loopback",
                                           "racks": [{"name": "r1", "nodes": 3}]}]}]}
                        """.formatted("stuck" + shop.substring(4)))
                .post("/api/v1/inventory/imports?format=json")
                .then()
                .statusCode(200);
        String stuck = "stuck" + shop.substring(4);
        Path program =
                Files.writeString(directory.resolve("stuck.yaml"), "waves: [{name: daily, clusters: [" + stuck + "]}]");
        done("program", program.toString());

        CommandOutput plan = CliRunner.run("plan", stuck, "--directory", directory.toString());

        assertThat(plan.exitCode()).isEqualTo(2);
        assertThat(plan.out()).startsWith("BLOCKED: label pretend: 'soon' is not a duration.");
        done("wave", "start", "daily");
        assertThat(done("explain", stuck)).contains("Its plan is blocked: label pretend");
        assertThat(CliRunner.run("approve", stuck).exitCode()).isEqualTo(1);
    }

    @Test
    void listsAreFilteredByLabelAndHaveMachineReadableFormats() {
        assertThat(done("get", "clusters", "-l", "label:app=" + shop, "-o", "name"))
                .isEqualToIgnoringNewLines(shop);
        assertThat(done("get", "clusters", "-l", "label:app=" + shop, "-o", "csv"))
                .contains("app=" + shop);
        assertThat(done("get", "limits")).contains("limit of 2 clusters at once");
        assertThat(done("explain", shop, "-o", "json")).contains("\"keptBy\"");
        assertThat(CliRunner.run("get", "holds", "--state", "paused").err()).contains("Unknown query parameter");
        assertThat(CliRunner.run("get", "clusters", "-l", "tier==gold").err()).contains("not a valid selector");
    }

    @Test
    void aProgramFileRemovesOnlyADeadlineThatItHad() throws IOException {
        String waves = "waves: [{name: daily, clusters: [" + shop + "]}]\n";
        Path file = directory.resolve("own.yaml");
        done("program", Files.writeString(file, waves + "deadline: 2098-01-01").toString());
        assertThat(done("program", Files.writeString(file, waves).toString()).lines())
                .noneMatch(line -> line.startsWith("deadline"));
        done("schedule", "deadline", "2099-01-31");

        assertThat(done(
                        "program",
                        Files.writeString(file, waves + "limits: {clusters: 7}").toString()))
                .contains("\ndeadline: \"2099-01-31\"", "# +   clusters: 7");
        assertThat(done("diff", "program", file.toString())).contains("No differences");

        done(
                "program",
                Files.writeString(file, done("program").replaceAll("(?m)^deadline.*", ""))
                        .toString());
        assertThat(done("program")).doesNotContain("deadline");
    }

    @Test
    void diffExitsWithCodeTwoWhenThereAreDifferences() throws IOException {
        Path other =
                Files.writeString(directory.resolve("other.yaml"), "waves: [{name: daily, clusters: [" + shop + "]}]");

        CommandOutput file = CliRunner.run("diff", "program", other.toString());

        assertThat(file.exitCode()).isEqualTo(2);
        assertThat(file.out()).contains("- ").contains(blog);
        done("program", other.toString());
        assertThat(CliRunner.run("diff", "program").exitCode()).isEqualTo(2);
        assertThat(done("get", "versions")).contains("VERSION");
        assertThat(CliRunner.run("diff", "plan", shop).err())
                .contains("has no plan yet. Create one with convoy plan " + shop);
    }

    @Test
    void aMissingArgumentIsRequestedByName() {
        assertThat(CliRunner.run("wave", "start").exitCode()).isEqualTo(2);
        assertThat(CliRunner.run("plan").err()).contains("Name a cluster");
        assertThat(CliRunner.run("hold", shop + "x").err()).contains("Did you mean cluster:" + shop);
        assertThat(CliRunner.runWithoutServer("completion").out()).contains("complete -F _complete_convoy");
    }

    /** Runs a command that must succeed, and returns its output. */
    private static String done(String... words) {
        CommandOutput answer = CliRunner.run(words);
        assertThat(answer.exitCode())
                .as(String.join(" ", words) + ": " + answer.err())
                .isZero();
        return answer.out();
    }
}
