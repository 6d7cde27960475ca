package io.convoy.program.aftercare;

import static io.convoy.program.scheduling.PretendFleet.inTransaction;
import static io.convoy.web.api.TokensForTests.createToken;
import static io.convoy.web.api.TokensForTests.withToken;
import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.cli.commands.CliRunner;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.common.database.Sql;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.PollSupersededException;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.program.scheduling.PretendFleet;
import io.convoy.web.api.TokensForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class AftercareServiceTest {

    private final PretendFleet fleet;
    private final RunStore runs;
    private final AftercareService aftercare;
    private final AftercareMonitor monitor;
    private final AftercarePoller poller;
    private final AftercareLedger ledger;
    private final ScriptedCheck check;
    private final Sql sql;
    private ClusterName cluster = new ClusterName("unset");
    private RunId run = RunId.random();

    AftercareServiceTest(
            PretendFleet fleet,
            RunStore runs,
            AftercareService aftercare,
            AftercareMonitor monitor,
            AftercarePoller poller,
            AftercareLedger ledger,
            ScriptedCheck check,
            DataSource database) {
        this.fleet = fleet;
        this.runs = runs;
        this.aftercare = aftercare;
        this.monitor = monitor;
        this.poller = poller;
        this.ledger = ledger;
        this.check = check;
        this.sql = new Sql(database);
    }

    /** The run is stored as a release without aftercare left it: no listener hears of its success. */
    @BeforeEach
    void storeAMoveOfLastYear() {
        cluster = fleet.asRealMigrations()
                .importAndApprove(1, Duration.ofHours(1))
                .get(0);
        check.clusters.add(cluster);
        check.stops.clear();
        run = inTransaction(() -> runs.writeState(
                        fleet.startRun(cluster, "old"), new RunState.Succeeded(), Instant.parse("2025-01-01T00:00:00Z"))
                .id());
    }

    @AfterEach
    void removeTheMove() {
        given().delete("/api/v1/holds/region:" + fleet.region());
        ProgramCalls.putProgram("{}").then().statusCode(200);
        sql.execute("delete from aftercare_item where run_id = ?", run.value());
        // A succeeded run would otherwise count in the forecasts and the reports of other tests.
        sql.execute("update run set state = 'ROLLED_BACK' where id = ?", run.value());
    }

    @Test
    void anEarlierMoveGetsItsItemsAndIsClosedOnlyWhenAllAreDoneOrWaived() {
        Set<RunId> others =
                Set.copyOf(sql.query("select run_id from aftercare", row -> new RunId(row.getObject(1, UUID.class))));
        monitor.openItemsOfSucceededRuns();
        sql.query("select run_id from aftercare", row -> new RunId(row.getObject(1, UUID.class))).stream()
                .filter(opened -> !others.contains(opened) && !opened.equals(run))
                .forEach(opened -> sql.execute("delete from aftercare where run_id = ?", opened.value()));

        ClusterAftercare opened = aftercare.find(cluster).orElseThrow();
        assertThat(opened.items()).noneMatch(AftercareItem::overdue);
        opened.items().stream().filter(item -> !item.check().equals("scripted")).forEach(item -> post(
                        item.id() + "/waive", Map.of("reason", "simulated"))
                .statusCode(200));
        post("chore/start", Map.of()).statusCode(409);
        post("chore/confirm", Map.of("evidence", " "))
                .statusCode(422)
                .body("problems[0].pointer", equalTo("/evidence"));
        post("chore/confirm", Map.of("evidence", "<b>OPS-1</b>"))
                .statusCode(200)
                .body("closed", equalTo(false));
        post("repair/start", Map.of()).statusCode(200);
        poll(context -> new CheckResult.Done("Verified", List.of("500 rows")));

        assertThat(aftercare.get(cluster).closed()).isTrue();
        assertThat(item().evidence()).containsExactly("500 rows");
        assertThat(get("/ui/clusters/" + cluster + "/aftercare").asString())
                .contains("Closed", "&lt;b&gt;OPS-1", "by bea", "500 rows");
        assertThat(get("/ui/aftercare").asString()).contains(cluster.value());
        assertThat(get("/api/v1/audit?limit=1000&subject=" + cluster).jsonPath().getList("items.act", String.class))
                .containsSubsequence("aftercare.done", "aftercare.started", "aftercare.done", "aftercare.closed");

        post("repair/waive", Map.of("reason", "late")).statusCode(409);
        post("repair/reopen", Map.of()).statusCode(200).body("closed", equalTo(false));
        assertThat(item().evidence()).isEmpty();
        post("nothing/start", Map.of()).statusCode(404).body("detail", containsString("repair, chore"));
    }

    @Test
    void aSelectionActsOnlyOnThePermittedClustersWhoseItemIsOpen() {
        aftercare.get(cluster);
        String select = "name=unmoved, " + cluster;
        String operator = createToken("olga", "operator");
        postSelection(createToken("neighbour", "operator@tenant:other"), "repair/start", Map.of("select", select))
                .statusCode(200)
                .body("items.size()", equalTo(0));
        postSelection(operator, "repair/start", Map.of()).statusCode(422);
        postSelection(operator, "chore/confirm", Map.of("select", select)).statusCode(422);
        postSelection(operator, "chore/start", Map.of("select", select))
                .body("items[0].refusal", containsString("cannot check"));
        postSelection(operator, "repair/start", Map.of("select", select)).body("items.state", contains("RUNNING"));

        assertThat(given().queryParams("item", "chore", "select", "")
                        .get("/ui/aftercare")
                        .asString())
                .contains("Confirm chore in these clusters")
                .doesNotContain("Start chore");
        given().header("Sec-Fetch-Site", "same-origin")
                .formParams("select", select, "evidence", "OPS-2")
                .post("/ui/aftercare/chore/confirm");
        assertThat(aftercare.get(cluster).findItem("chore").orElseThrow().detail())
                .isEqualTo("OPS-2");
        postSelection(operator, "chore/confirm", Map.of("select", select, "evidence", "again"))
                .body("items.size()", equalTo(0));

        poll(context -> new CheckResult.Done("The chore is open: " + context.isUnsettled("chore"), List.of()));
        post("repair/confirm", Map.of("evidence", "late")).statusCode(200);
        assertThat(item().detail()).isEqualTo("The chore is open: false");
    }

    @Test
    void overdueAndFailedItemsAppearInTodayForTheirTenantOnly() {
        ProgramCalls.putProgram("waves: [{name: ours, clusters: [" + cluster + "]}, {name: theirs, clusters: "
                        + fleet.importClusters(1, Duration.ofHours(1)) + "}]")
                .then()
                .statusCode(200);
        String owner = createToken("tenant", "viewer@wave:ours");
        String neighbour = createToken("neighbour", "viewer@wave:theirs");
        assign(Map.of("due", "31.1.2020")).statusCode(422);
        assign(Map.of("owner", "Raj", "due", "2020-01-31")).statusCode(200);

        assertThat(withToken(owner).get("/api/v1/today").asString())
                .contains("FINISH_AFTERCARE", "Long work (Raj) was due on 2020-01-31");
        post("repair/start", Map.of());
        poll(context -> new CheckResult.Failed("3 rows differ", List.of(), Optional.empty()));

        assertThat(withToken(owner).get("/api/v1/today").asString()).contains("REPAIR_AFTERCARE", "3 rows differ");
        assertThat(get("/ui/clusters/" + cluster + "/aftercare").asString()).contains("Try again", "overdue");
        withToken(owner).get("/api/v1/aftercare").then().body("items.cluster", contains(cluster.value()));
        for (String path : List.of("/api/v1/today", "/api/v1/aftercare")) {
            assertThat(withToken(neighbour).get(path).asString()).doesNotContain(cluster.value());
        }

        post("repair/start", Map.of());
        given().contentType("application/json")
                .body(Map.of("reason", "outage of a neighbour"))
                .put("/api/v1/holds/region:" + fleet.region())
                .then()
                .statusCode(200);
        poll(context -> new CheckResult.Waiting(
                context.findWithholdReason().orElseThrow(), List.of(), Optional.empty(), Duration.ZERO));
        assertThat(item().detail()).contains("outage");
        assertThat(withToken(owner)
                        .get("/api/v1/clusters/" + cluster + "/aftercare")
                        .asString())
                .contains("WAITING")
                .doesNotContain("outage");
    }

    @Test
    void theExpectedEndSkipsAChangeFreezeWhichAlsoWithholdsTheWork() {
        post("repair/start", Map.of());
        LocalDate today = item().due().minusDays(30);
        Instant now = today.atStartOfDay(ZoneOffset.UTC).toInstant();
        for (int minute = 0; minute <= 10; minute++) {
            ledger.recordResult(
                    run,
                    "repair",
                    new CheckResult.Running("", List.of(), Optional.of(0.25), Duration.ZERO),
                    now.plusSeconds(60L * minute));
        }
        Instant freezeEnd = now.plus(Duration.ofDays(20));
        ProgramCalls.putProgram("freezes: [{name: sale, timeZone: UTC, from: " + today + ", to: " + today.plusDays(19)
                        + "}]\nwaves: [{name: ours, clusters: [" + cluster + "]}]")
                .then()
                .statusCode(200);

        poll(context -> new CheckResult.Waiting(
                context.findWithholdReason().orElseThrow(), List.of(), Optional.empty(), Duration.ZERO));

        assertThat(item().state()).isEqualTo(AftercareState.WAITING);
        assertThat(item().percent()).contains(25);
        assertThat(item().expectedEnd().orElseThrow())
                .isBetween(freezeEnd.plusSeconds(30 * 60), freezeEnd.plusSeconds(36 * 60));
        assertThat(get("/ui/clusters/" + cluster + "/aftercare").asString()).contains("25 %", "Expected end");
    }

    @Test
    void aPauseDuringAPollDiscardsItsResultAndKeepsItsMemory() {
        post("repair/start", Map.of());
        poll(context -> {
            post("repair/pause", Map.of()).statusCode(200);
            context.saveMemory(7);
            return new CheckResult.Running("", List.of(), Optional.empty(), Duration.ZERO);
        });
        poll(context -> new CheckResult.Done("A paused item is not polled", List.of()));

        assertThat(item().state()).isEqualTo(AftercareState.PAUSED);
        assertThat(check.stops).containsExactly(false);
        post("repair/start", Map.of());
        poll(context -> new CheckResult.Running(
                "At " + context.loadMemory(Integer.class).orElseThrow(), List.of(), Optional.empty(), Duration.ZERO));
        assertThat(item().detail()).isEqualTo("At 7");

        post("repair/waive", Map.of("reason", "cancelled")).statusCode(200);
        post("repair/reopen", Map.of()).statusCode(409);
        poll(context -> new CheckResult.Done("A waived item is not polled", List.of()));
        assertThat(check.stops).containsExactly(false, true);
        assertThat(item().state()).isEqualTo(AftercareState.WAIVED);
    }

    @Test
    void anItemHasOnePollAtATimeAndAPollThatWasTakenOverWritesNothing() {
        post("repair/start", Map.of());
        poll(context -> {
            poll(second -> new CheckResult.Failed("Polled twice", List.of(), Optional.empty()));
            assertThat(item().state()).isEqualTo(AftercareState.RUNNING);

            sql.execute("update aftercare_item set claimed_until = null where run_id = ?", run.value());
            poll(successor -> new CheckResult.Running("Taken over", List.of(), Optional.empty(), Duration.ZERO));
            assertThatThrownBy(() -> context.saveMemory(1)).isInstanceOf(PollSupersededException.class);
            return new CheckResult.Done("Stale", List.of());
        });

        assertThat(item().detail()).isEqualTo("Taken over");
    }

    @Test
    void aCheckThatKeepsThrowingFailsAndRecoversByItself() {
        post("repair/start", Map.of());
        for (int attempt = 1; attempt <= 5; attempt++) {
            assertThat(item().state().isInProgress()).isTrue();
            pollWithoutBackoff(context -> {
                throw new IllegalStateException("No node answers");
            });
        }
        assertThat(item().state()).isEqualTo(AftercareState.FAILED);
        assertThat(item().detail()).contains("No node answers");

        pollWithoutBackoff(context -> new CheckResult.Done("", List.of()));
        assertThat(item().state()).isEqualTo(AftercareState.DONE);
    }

    @Test
    void theCommandLineAndTheConsoleControlTheSameItems() {
        String name = cluster.value();
        assertThat(CliRunner.run("aftercare", name, "repair", "--owner", "Raj", "--due", "2020-01-31")
                        .out())
                .contains("Owner: Raj. Due: 2020-01-31 (overdue)");
        assertThat(CliRunner.run("aftercare", name, "repair", "--start", "--pause")
                        .exitCode())
                .isEqualTo(2);
        assertThat(CliRunner.run("aftercare", name, "repair", "--start").out()).contains("repair: RUNNING");
        poll(context -> new CheckResult.Running("Batch 2", List.of("shop: done"), Optional.of(0.5), Duration.ZERO));
        assertThat(CliRunner.run("aftercare").out())
                .containsPattern(name + " +2025-01-01 +open .*repair \\(running, 50 %, overdue\\)");
        assertThat(CliRunner.run("aftercare", name).out()).containsPattern("repair +RUNNING +50 % +Raj .* Batch 2");

        poll(context -> new CheckResult.Failed("3 rows differ", List.of("shop.orders"), Optional.empty()));
        CliRunner.CommandOutput failed = CliRunner.run("aftercare", name, "repair", "--wait");
        assertThat(failed.exitCode()).isOne();
        assertThat(failed.out()).contains("FAILED", "3 rows differ", "  shop.orders");
        assertThat(CliRunner.run("repair", name, "--start").out()).contains("repair: RUNNING");
        assertThat(CliRunner.run("repair", name, "--pause").out()).contains("repair: PAUSED");
        assertThat(CliRunner.run("aftercare", "-l", "name=" + name, "chore", "--start")
                        .exitCode())
                .isOne();
        assertThat(CliRunner.run("aftercare", "-l", "name=" + name, "chore", "--confirm", "OPS-3")
                        .out())
                .containsPattern(name + " +DONE");

        given().redirects()
                .follow(false)
                .header("Sec-Fetch-Site", "same-origin")
                .cookie("convoy-session", TokensForTests.openSession(createToken("olga", "operator")))
                .formParam("reason", "Not needed")
                .post("/ui/clusters/" + name + "/aftercare/repair/waive")
                .then()
                .statusCode(303);
        assertThat(CliRunner.run("aftercare", name, "repair").out())
                .contains("WAIVED", "Not needed", "Decided by olga");
    }

    @Test
    void underTheTwoPersonRuleTheApproverNeitherWaivesAnItemNorConfirmsACheckedOne() {
        given().body("""
                        apiVersion: convoy/v1
                        kind: Inventory
                        fleet: %s
                        clusters:
                          - name: %s
                            kind: kafka
                            version: 4.1.10
                            environment: development
                            datacenters: [{name: old, provider: lab, region: r, racks: [{name: r1, nodes: 3}]}]
                        """.formatted(fleet.region().substring("lab/".length()), cluster))
                .post("/api/v1/inventory/imports")
                .then()
                .statusCode(200);
        String approver = createToken("ann", "administrator");
        aftercare.get(cluster);
        postSelection(approver, "repair/confirm", Map.of("select", "name=" + cluster, "evidence", "alone"))
                .body("items.state", contains("OPEN"));

        for (String action : List.of("repair/waive", "repair/confirm")) {
            withToken(approver)
                    .contentType("application/json")
                    .body(Map.of(action.endsWith("waive") ? "reason" : "evidence", "alone"))
                    .post("/api/v1/clusters/" + cluster + "/aftercare/" + action)
                    .then()
                    .statusCode(403);
            given().header("Sec-Fetch-Site", "same-origin")
                    .cookie("convoy-session", TokensForTests.openSession(approver))
                    .formParams("reason", "alone", "evidence", "alone")
                    .post("/ui/clusters/" + cluster + "/aftercare/" + action)
                    .then()
                    .statusCode(403);
        }
        withToken(approver)
                .contentType("application/json")
                .body(Map.of("evidence", "OPS-1"))
                .post("/api/v1/clusters/" + cluster + "/aftercare/chore/confirm")
                .then()
                .statusCode(200);
        post("repair/waive", Map.of("reason", "Not needed")).statusCode(200);
    }

    private void pollWithoutBackoff(Function<ItemContext, CheckResult> behaviour) {
        sql.execute(
                "update aftercare_item set next_poll = '2020-01-01' where run_id = ? and next_poll is not null",
                run.value());
        poll(behaviour);
    }

    private void poll(Function<ItemContext, CheckResult> behaviour) {
        check.behaviour = behaviour;
        poller.poll(new StoredItem.Key(run, "repair"));
    }

    private AftercareItem item() {
        return aftercare.get(cluster).findItem("repair").orElseThrow();
    }

    private ValidatableResponse post(String path, Map<String, String> body) {
        return given().header("X-Convoy-Actor", "bea")
                .contentType("application/json")
                .body(body)
                .post("/api/v1/clusters/" + cluster + "/aftercare/" + path)
                .then();
    }

    private ValidatableResponse assign(Map<String, String> body) {
        return given().contentType("application/json")
                .body(body)
                .put("/api/v1/clusters/" + cluster + "/aftercare/repair/assignment")
                .then();
    }

    private static ValidatableResponse postSelection(String token, String path, Map<String, String> body) {
        return withToken(token)
                .contentType("application/json")
                .body(body)
                .post("/api/v1/aftercare/" + path)
                .then();
    }
}
