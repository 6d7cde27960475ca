package io.convoy.web.api;

import static io.convoy.web.api.TokensForTests.createToken;
import static io.convoy.web.api.TokensForTests.withToken;
import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.audit.log.AuditEntry;
import io.convoy.audit.log.AuditLog;
import io.convoy.audit.replay.rules.HistoryCheck;
import io.convoy.cli.commands.CliRunner;
import io.convoy.common.base.ClusterName;
import io.convoy.common.database.Sql;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.migration.plan.review.StandInPlanner;
import io.convoy.program.scheduling.PretendFleet;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tutorial's rehearsal of a production cluster, and what follows it. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class RehearsalTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String INVENTORY = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: %1$s
            clusters:
              - name: %1$s
                kind: cassandra
                version: 4.1.10
                environment: production
                owner: {team: shop}
                labels: {customer: %1$s, pretend: PT0S%2$s}
                datacenters: [{name: old, provider: aws, region: us-east-1, racks: [{name: r1, nodes: 3}]}]
                target:
                  strategy: %3$s
                  datacenters: [{name: new, replaces: old, provider: gcp, region: us-east4, racks: [{name: r1, nodes: 3}]}]
            """;

    private final ClusterName name =
            new ClusterName("carts-" + UUID.randomUUID().toString().substring(0, 8));
    private final String path = "/api/v1/clusters/" + name;
    private final PretendFleet fleet;
    private final MigratedClusterStore migratedClusters;
    private final AuditLog audit;
    private final Sql sql;
    private long firstSequence;
    private String follower = "";

    RehearsalTest(PretendFleet fleet, MigratedClusterStore migratedClusters, AuditLog audit, DataSource database) {
        this.fleet = fleet;
        this.migratedClusters = migratedClusters;
        this.audit = audit;
        this.sql = new Sql(database);
    }

    @BeforeEach
    void scheduleTheRehearsal() {
        firstSequence = audit.lastSequence();
        importCluster("", "pretend").statusCode(200);
        ProgramCalls.putProgram("waves: [{name: " + name + ", clusters: [" + name + "]}]")
                .then()
                .statusCode(200);
    }

    @AfterEach
    void forgetTheProgram() {
        ProgramCalls.putProgram("{}").then().statusCode(200);
        post(path + "/rehearsal/reset");
        // A succeeded run would otherwise count in the forecasts and the reports of other tests.
        sql.execute("update run set state = 'ROLLED_BACK' where cluster = ? and state = 'SUCCEEDED'", name.value());
    }

    @Test
    void aFinishedRehearsalChangesNoInventoryLeavesNoTaskAndIsMarked() {
        get("/api/v1/my-clusters?cluster=" + name)
                .then()
                .body("items[0].tasks", empty(), "items[0].rehearsal", equalTo(true));
        String run = runUntil("MOVED");

        get(path)
                .then()
                .header("Convoy-Rehearsal", containsString(name.value()))
                .body("summary.regions", contains("aws/us-east-1"), "summary.rehearsal", equalTo(true));
        get(path + "/aftercare").then().statusCode(404);
        get("/api/v1/runs/" + run).then().body("rehearsal", equalTo(true));
        get("/api/v1/reports/status?customer=" + name).then().body("rehearsed", contains(name.value()));
        assertThat(get("/api/v1/reports/schedule").asString().strip())
                .contains(",rehearsal\r\n")
                .endsWith(",true");
        assertThat(get("/api/v1/calendar/feed.ics").asString()).contains("[Rehearsal] Moved: " + name);
        assertThat(given().accept("text/html").get(path + "/evidence").asString())
                .contains("Rehearsed, not moved");
        for (String page : List.of(
                "",
                "/clusters",
                "/runs",
                "/evidence",
                "/program",
                "/report",
                "/my-clusters",
                "/aftercare",
                "/rehearsals",
                "/clusters/" + name,
                "/runs/" + run)) {
            get("/ui" + page).then().statusCode(200).body(containsString("<strong>Rehearsal.</strong>"));
        }
        assertThat(CliRunner.run("status").err()).startsWith("Rehearsal.");
        assertThat(CliRunner.run("report", "--customer", name.value()).out()).contains("1 cluster in a rehearsal");
        assertThat(listEntries().stream().filter(entry -> entry.act().subject().endsWith(name.value())))
                .extracting(
                        entry -> entry.act().act(),
                        entry -> entry.act().details().contains("\"rehearsal\":true"))
                .contains(tuple("plan.made", true), tuple("wave.started", true), tuple("step.done.last", true))
                .doesNotContain(tuple("step.done", false));
    }

    @Test
    void aRealImportEndsTheRehearsalAndTheRealMoveWaitsForItsOwnStart() {
        String rehearsal = runUntil("MOVED");

        importCluster("", StandInPlanner.STRATEGY).statusCode(200).body("changed", hasSize(1));

        assertNotStarted();
        get(path).then().header("Convoy-Rehearsal", nullValue()).body("summary.rehearsal", equalTo(false));
        fleet.importClusters(1, Duration.ZERO);
        get("/api/v1/runs?cluster=" + name).then().header("Convoy-Rehearsal", nullValue());
        assertThat(get("/ui/clusters/" + name).asString()).doesNotContain("Rehearsal.");
        get("/api/v1/runs/" + rehearsal).then().body("state", equalTo("SUCCEEDED"), "rehearsal", equalTo(true));
        post(path + "/rehearsal/reset").then().statusCode(409);

        String move = runUntil("MOVED");

        get("/api/v1/runs/" + move).then().body("rehearsal", equalTo(false));
        get(path).then().body("summary.regions", contains("gcp/us-east4"));
        get(path + "/aftercare").then().body("items.id", hasItem("volumes"));
        assertHistoryHolds();
    }

    @Test
    void anUnfinishedRehearsalIsResetAndRepeated() {
        importCluster(", pretend-gate: Ready", "pretend").statusCode(200);
        String first = runUntil("WAITING_FOR_PERSON");
        // The state changes when the run reaches the gate, but the task appears only with the gate's first poll.
        await().atMost(TIMEOUT).untilAsserted(() -> get("/api/v1/my-clusters?cluster=" + name)
                .then()
                .body("items[0].tasks.title", contains(startsWith("Rehearsal"))));
        importCluster("", StandInPlanner.STRATEGY)
                .statusCode(409)
                .body("problems[0].message", containsString("rehearsal --reset"));

        assertThat(CliRunner.run("rehearsal").out()).contains(name.value());
        assertThat(CliRunner.run("rehearsal", "--reset", name.value()).out()).contains("is reset");

        assertNotStarted();
        get("/api/v1/runs/" + first).then().body("state", equalTo("ABANDONED"));
        assertThat(runUntil("WAITING_FOR_PERSON")).isNotEqualTo(first);

        given().header("Sec-Fetch-Site", "same-origin")
                .redirects()
                .follow(false)
                .post("/ui/rehearsals/reset?cluster=" + name)
                .then()
                .statusCode(303);

        assertNotStarted();
        assertThat(listEntries())
                .filteredOn(entry -> entry.act().act().equals("rehearsal.reset"))
                .hasSize(2);
        assertHistoryHolds();
    }

    @Test
    void aResetEndsTheSoakAlsoForTheHistoryCheck() {
        follower = fleet.importAndApprove(1, Duration.ZERO).get(0).value();
        ProgramCalls.putProgram("limits: {clusters: 1}\nwaves: [{name: " + name + ", clusterSoak: PT24H, clusters: ["
                        + name + "]}, {name: follower, clusters: [" + follower + "]}]")
                .then()
                .statusCode(200);
        runUntil("MOVED");
        post("/api/v1/waves/follower/start").then().statusCode(200);

        post(path + "/rehearsal/reset").then().statusCode(200);

        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> get("/api/v1/clusters/" + follower).then().body("summary.state", equalTo("SUCCEEDED")));
        post("/api/v1/clusters/" + follower + "/rehearsal/reset").then().statusCode(200);
        assertHistoryHolds();
    }

    @Test
    void callersSeeAndResetOnlyTheirOwnRehearsals() {
        runUntil("MOVED");
        String stranger = createToken("sam", "operator@tenant:other-" + name);

        withToken(createToken("vic", "viewer@tenant:" + name))
                .post(path + "/rehearsal/reset")
                .then()
                .statusCode(403);
        withToken(stranger).get("/api/v1/clusters").then().header("Convoy-Rehearsal", nullValue());
        withToken(stranger).get("/api/v1/rehearsals").then().body("items", empty());
        withToken(stranger).post("/api/v1/rehearsals/reset").then().body("clusters", empty());
        get(path).then().body("summary.migrationState", equalTo("MOVED"));

        withToken(createToken("olga", "operator@tenant:" + name))
                .post("/api/v1/rehearsals/reset")
                .then()
                .body("clusters", contains(name.value()));
        assertNotStarted();
    }

    @Test
    void theTasksOfAnEarlierReleaseAreGoneAndAResetRestoresItsInventory() {
        storeRehearsalAsTheEarlierReleaseDid();

        get(path).then().body("summary.regions", contains("gcp/us-east4"), "summary.rehearsal", equalTo(true));
        get(path + "/aftercare").then().statusCode(404);
        for (String page : List.of("/api/v1/aftercare?limit=1000", "/api/v1/today")) {
            assertThat(get(page).then().statusCode(200).extract().asString()).doesNotContain("Release " + name);
        }

        post(path + "/rehearsal/reset").then().statusCode(200);

        get(path).then().body("summary.regions", contains("aws/us-east-1"), "summary.strategy", equalTo("pretend"));
        assertNotStarted();
    }

    @Test
    void aRealImportReplacesWhatAnEarlierReleaseStoredAfterARehearsal() {
        storeRehearsalAsTheEarlierReleaseDid();

        importCluster("", StandInPlanner.STRATEGY).statusCode(200);

        get(path).then().body("summary.regions", contains("aws/us-east-1"), "summary.rehearsal", equalTo(false));
        assertNotStarted();
    }

    private void storeRehearsalAsTheEarlierReleaseDid() {
        UUID run = UUID.fromString(runUntil("MOVED"));
        QuarkusTransaction.requiringNew().run(() -> migratedClusters.recordMigration(name, "earlier", List.of()));
        sql.execute("update cluster set moved_by = 'pretend' where name = ?", name.value());
        sql.execute("insert into aftercare values (?, ?, now())", run, name.value());
        sql.execute("""
                insert into aftercare_item (run_id, id, place, check_name, title, instructions, manual, due, state)
                values (?, 'volumes', 0, 'leftovers-infrastructure', ?, '', true, '2020-01-01', 'OPEN')
                """, run, "Release " + name);
    }

    private ValidatableResponse importCluster(String labels, String strategy) {
        return given().body(INVENTORY.formatted(name, labels, strategy))
                .post("/api/v1/inventory/imports?format=yaml")
                .then();
    }

    /** Plans, approves and starts the cluster, and returns the id of its run. */
    private String runUntil(String state) {
        fleet.approvePlan(fleet.createPlan(name));
        post("/api/v1/waves/" + name + "/start").then().statusCode(200);
        await().atMost(TIMEOUT).untilAsserted(() -> get(path).then().body("summary.migrationState", equalTo(state)));
        return get("/api/v1/runs?cluster=" + name).path("items[0].id");
    }

    private void assertNotStarted() {
        get(path)
                .then()
                .body("summary.migrationState", equalTo("NOT_STARTED"), "summary.planState", equalTo("IN_REVIEW"));
        get("/api/v1/waves").then().body("items.state", contains("PLANNED"));
    }

    private List<AuditEntry> listEntries() {
        return audit.listEntries(firstSequence, AuditLog.MAX_PAGE_SIZE, Optional.empty());
    }

    private void assertHistoryHolds() {
        HistoryCheck check = new HistoryCheck();
        List<AuditEntry> entries = listEntries();
        entries.forEach(check::add);
        assertThat(check.createReport(entries.get(entries.size() - 1).act().at())
                        .violations())
                .noneMatch(violation -> violation.subject().contains(name.value())
                        || violation.subject().equals(follower));
    }
}
