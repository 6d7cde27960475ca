package io.convoy.web.api;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.cli.commands.CliRunner;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.notes.CopyHistory;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunLogLine;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.program.scheduling.PretendFleet;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The person on call meets a simulated run whose copy has failed. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class OnCallTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final String name = "night-" + UUID.randomUUID().toString().substring(0, 8);
    private final PretendFleet fleet;
    private final NoteStore notes;
    private final RunStore runs;
    private RunId id = RunId.random();

    OnCallTest(PretendFleet fleet, NoteStore notes, RunStore runs) {
        this.fleet = fleet;
        this.notes = notes;
        this.runs = runs;
    }

    @BeforeEach
    void failARun() {
        given().body("""
                apiVersion: convoy/v1
                kind: Inventory
                fleet: %1$s
                clusters:
                  - name: %1$s
                    kind: kafka
                    version: 3.9.2
                    owner: {team: shop, contact: shop@example.com}
                    labels: {customer: %1$s, pretend: PT0S, pretend-failure: "<b>disk</b> full", runbook: "https://wiki.invalid/shop"}
                    datacenters: [{name: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]
                    target: {strategy: pretend}
                """.formatted(name))
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(200);
        ClusterName cluster = new ClusterName(name);
        fleet.approvePlan(fleet.createPlan(cluster));
        ProgramCalls.putProgram("waves: [{name: %1$s, clusters: [%1$s]}]".formatted(name))
                .then()
                .statusCode(200);
        given().post("/api/v1/waves/" + name + "/start").then().statusCode(200);
        await().atMost(PATIENCE).until(() -> fleet.findRunState(cluster)
                .filter(RunState.NeedsAttention.class::isInstance)
                .isPresent());
        id = RunId.parse(get("/api/v1/runs?cluster=" + name).path("items[0].id"));
    }

    @AfterEach
    void endTheRun() {
        given().contentType(ContentType.JSON)
                .body(Map.of("reason", "end of the test"))
                .post("/api/v1/runs/" + id + "/abandon");
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void explainAndTheRunPageGiveTheAnswersTheLogAndThePlot() {
        QuarkusTransaction.requiringNew().run(() -> {
            JsonNotes opened = notes.open(id);
            CopyHistory.recordBacklog(opened, new StepId("copy"), CopyHistory.CopyUnit.BYTES, 60 * 4096, Instant.EPOCH);
            CopyHistory.recordBacklog(
                    opened, new StepId("copy"), CopyHistory.CopyUnit.BYTES, 0, Instant.ofEpochSecond(60));
            notes.save(id, opened);
        });
        assertThat(CliRunner.run("acknowledge", name, "--reason", "freeing space")
                        .exitCode())
                .isZero();
        String[] answers = {
            "Are clients affected?",
            "Is data at risk?",
            "Can it wait until morning?",
            "shop@example.com",
            "https://wiki.invalid/shop",
            "freeing space"
        };

        assertThat(CliRunner.run("explain", name).out())
                .startsWith(answers[0])
                .containsSubsequence(answers)
                .contains("convoy retry");
        assertThat(get("/ui/runs/" + id).asString())
                .containsSubsequence(answers)
                .contains("g-rate", "attempt 1 failed: &lt;b&gt;disk")
                .doesNotContain("<b>disk");
        assertThat(CliRunner.run("logs", name).out()).containsSubsequence("INFO", "WARN", "NEEDS_ATTENTION");
        assertThat(CliRunner.run("logs", name, "--copy-rates").out()).contains("4096");
        assertThat(get("/ui/runs/" + id).asString()).contains("<code>STEP_FAILED</code>");
        assertThat(get("/api/v1/runs/" + id).<Map<String, String>>path("conditions[0]"))
                .containsEntry("code", "STEP_FAILED")
                .containsKeys("subject", "text", "remedy");
        assertThat(get("/api/v1/clusters/" + name + "/explain").<String>path("triage.dataAtRisk.verdict"))
                .isEqualTo("UNKNOWN");
        assertThat(get("/api/v1/today").<String>path("items[0].remedy")).isEqualTo("RETRY_STEP");
        String log = "/api/v1/runs/" + id + "/log";
        assertThat(get(log + "?after=" + get(log + "?limit=1").path("next")).<List<Boolean>>path("items.warning"))
                .containsExactly(true);
        get(log + "?after=x").then().statusCode(422);
    }

    @Test
    void aResponderRetriesAndTheLogIsFollowedToTheEnd() {
        CompletableFuture<CliRunner.CommandOutput> follower =
                CompletableFuture.supplyAsync(() -> CliRunner.run("logs", name, "--follow"));
        assertThat(retryAs("on-call").<String>path("missing")).isEqualTo("move.retry");
        assertThat(withRole("on-call")
                        .get("/api/v1/clusters/" + name + "/explain")
                        .asString())
                .contains("responder or administrator may retry")
                .doesNotContain("convoy retry");

        retryAs("responder").then().statusCode(200);

        assertThat(follower).succeedsWithin(PATIENCE);
        assertThat(follower.join().out())
                .containsOnlyOnce("attempt 1 failed")
                .containsSubsequence("retiring the old nodes", "SUCCEEDED");
    }

    @Test
    void aResponderCannotAcceptARestoredDatabase() {
        QuarkusTransaction.requiringNew().run(() -> {
            Run run = runs.findRun(id).orElseThrow();
            runs.writeState(run, ((RunState.Active) run.state()).needsAttention("restored"), run.changedAt());
            JsonNotes opened = notes.open(id);
            new RestoredRecord(Instant.EPOCH, false).saveTo(opened);
            notes.save(id, opened);
        });

        assertThat(retryAs("responder").<String>path("missing")).isEqualTo("move.start");
        retryAs("operator").then().statusCode(200);
    }

    @Test
    void onlyAnOperatorRollsBackARestoredRunAlsoAfterAPause() {
        QuarkusTransaction.requiringNew().run(() -> {
            JsonNotes opened = notes.open(id);
            new RestoredRecord(Instant.EPOCH, false).saveTo(opened);
            notes.save(id, opened);
        });
        postAs("on-call", "pause").then().statusCode(200);

        assertThat(postAs("on-call", "rollback").<String>path("missing")).isEqualTo("move.start");
        postAs("operator", "rollback").then().statusCode(200);
        await().atMost(PATIENCE)
                .until(() -> fleet.findRunState(new ClusterName(name)).equals(Optional.of(new RunState.RolledBack())));
        assertThat(RestoredRecord.awaitsComparison(notes.open(id))).isFalse();
    }

    @Test
    void noResponseToATenantHasTheReasonOfAWiderHold() {
        String marker = "outage-at-rival";
        storeAsEarlierReleasesDid("Held (program) by ann: " + marker);
        String token = TokensForTests.createToken("night", "operator@tenant:" + name);
        String session = TokensForTests.openSession(token);
        given().contentType(ContentType.JSON)
                .body(Map.of("reason", marker))
                .put("/api/v1/holds/program")
                .then()
                .statusCode(200);
        try {
            retryAs("operator").then().statusCode(200);
            await().atMost(PATIENCE).until(() -> get("/api/v1/runs/" + id)
                    .path("conditions.text")
                    .toString()
                    .contains(marker));

            assertThat(TokensForTests.withToken(token).get("/api/v1/runs/" + id).<List<String>>path("conditions.code"))
                    .contains("HELD");
            assertThat(listPathsOfRun())
                    .hasSizeGreaterThan(30)
                    .filteredOn(path -> TokensForTests.withToken(token)
                            .cookie("convoy-session", session)
                            .get(path)
                            .asString()
                            .contains(marker))
                    .isEmpty();
        } finally {
            given().delete("/api/v1/holds/program");
        }
    }

    private void storeAsEarlierReleasesDid(String hold) {
        QuarkusTransaction.requiringNew().run(() -> {
            Attempt attempt = runs.listAttempts(id).stream()
                    .filter(each -> each.result().equals(Optional.of(Attempt.Result.FAILED)))
                    .findFirst()
                    .orElseThrow();
            Instant at = attempt.startedAt();
            runs.saveAttempt(
                    id,
                    attempt.withProgress(Progress.unmeasured(hold), at)
                            .withResult(Attempt.Result.FAILED, List.of("Last seen: " + hold), at));
            runs.appendLog(new RunLogLine(at, new ClusterName(name), id, attempt.step(), false, hold));
            JsonNotes opened = notes.open(id);
            opened.put(
                    new NoteKey<>("application/status/shop", ApplicationStatus.class),
                    new ApplicationStatus(
                            "shop",
                            attempt.step().value(),
                            attempt.direction(),
                            ApplicationStatus.State.ACCEPTED,
                            at,
                            0,
                            Optional.empty(),
                            hold,
                            Optional.empty()));
            notes.save(id, opened);
        });
    }

    /** Lists the run's pages, and every GET of the API that needs no other id than the run's or the cluster's. */
    private List<String> listPathsOfRun() {
        Map<String, Map<String, Object>> routes = get("/q/openapi?format=json").path("paths");
        return Stream.concat(
                        routes.entrySet().stream()
                                .filter(route -> route.getValue().containsKey("get")
                                        && !route.getValue().toString().contains("text/event-stream"))
                                .map(Map.Entry::getKey),
                        Stream.of(
                                "/ui",
                                "/ui/runs",
                                "/ui/runs/{id}",
                                "/ui/runs/{id}/replay",
                                "/ui/clusters/{name}",
                                "/ui/applications"))
                .map(path -> path.replace("{id}", id.toString()).replace("{name}", name))
                .filter(path -> !path.contains("{"))
                .toList();
    }

    private Response retryAs(String role) {
        return postAs(role, "retry");
    }

    private Response postAs(String role, String command) {
        return withRole(role).contentType(ContentType.JSON).body("{}").post("/api/v1/runs/" + id + "/" + command);
    }

    private static RequestSpecification withRole(String role) {
        return TokensForTests.withToken(TokensForTests.createToken("night", role));
    }
}
