package io.convoy.reporting.customer;

import static io.convoy.program.scheduling.PretendFleet.inTransaction;
import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.program.scheduling.PretendFleet;
import io.convoy.reporting.notification.ReceiversForTests;
import io.convoy.reporting.notification.watch.ScheduleMonitor;
import io.convoy.web.api.TokensForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two tenants have clusters in one wave, and one of them waits at a gate. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
@QuarkusTestResource(ReceiversForTests.class)
class MyClustersTest {

    private static final String CLUSTER = """
              - name: %s
                kind: %s
                version: 3.9.2
                owner: {contact: %s@example.com}
                labels: {customer: %3$s, pretend: %s, pretend-gate: "Is <b>it</b> ready?"}
                datacenters: [{name: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]
                target: {strategy: stand-in}
            """;

    private final String tenant = "own-" + UUID.randomUUID().toString().substring(0, 8);
    private final String rival = tenant.replace("own", "rival");
    private final ClusterName orders = new ClusterName(tenant + "-orders");
    private final ClusterName clicks = new ClusterName(tenant + "-clicks");
    private final PretendFleet fleet;
    private final RunService runs;
    private final AuditLog audit;
    private final ScheduleMonitor scheduleMonitor;

    MyClustersTest(PretendFleet fleet, RunService runs, AuditLog audit, ScheduleMonitor scheduleMonitor) {
        this.fleet = fleet;
        this.runs = runs;
        this.audit = audit;
        this.scheduleMonitor = scheduleMonitor;
    }

    @BeforeEach
    void importAndSchedule() {
        given().body("apiVersion: convoy/v1\nkind: Inventory\nfleet: " + tenant + "\nclusters:\n"
                        + CLUSTER.formatted(orders, "cassandra", tenant, "PT0S")
                        + CLUSTER.formatted(clicks, "kafka", tenant, "PT1H")
                        + CLUSTER.formatted(rival, "kafka", rival, "PT1H"))
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(200);
        putProgram("");
    }

    private void putProgram(String waveFields) {
        ProgramCalls.putProgram("pace: {answers: 0s}\nwaves: [{name: with-" + rival + waveFields + ", clusters: "
                        + List.of(orders, clicks, rival) + "}]")
                .then()
                .statusCode(200);
    }

    @AfterEach
    void cleanUp() {
        given().delete("/api/v1/notification-routes/" + tenant);
        given().delete("/api/v1/holds/cluster:" + clicks);
        runs.findLatest(orders).ifPresent(run -> {
            runs.rollBack(run.id(), PretendFleet.ANN);
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> runs.find(run.id()).orElseThrow().state().isFinal());
        });
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void aTenantLandsOnItsClustersWithTheSchedulesDatesAndItsTasks() {
        fleet.approvePlan(fleet.createPlan(orders));
        Run run = inTransaction(() -> fleet.startRun(orders, "with-" + rival));
        given().contentType("application/json")
                .body(Map.of("reason", "outage at " + rival))
                .put("/api/v1/holds/cluster:" + clicks)
                .then()
                .statusCode(200);
        String token = TokensForTests.createToken("eve", "viewer@tenant:" + tenant);
        await().atMost(Duration.ofMinutes(2)).until(() -> TokensForTests.withToken(token)
                .get("/api/v1/my-clusters")
                .asString()
                .contains("Waiting for your answer"));

        Response response = TokensForTests.withToken(token).get("/api/v1/my-clusters");
        JsonPath answer = response.jsonPath();
        assertThat(answer.getList("items.cluster")).containsExactly(orders.value(), clicks.value());
        assertThat(answer.getList("items[0].tasks.timing"))
                .startsWith("NOW", "DURING_MOVE")
                .doesNotContain("BEFORE_START");
        assertThat(answer.getString("items[0].tasks[0].path")).isEqualTo("/ui/runs/" + run.id());
        assertThat(answer.getString("items[1].status")).isEqualTo("Paused by the migration team");
        assertThat(answer.getList("items[1].tasks.timing")).containsExactly("BEFORE_START", "AT_SWITCH");
        assertThat(response.asString()).doesNotContain("rival", "outage");
        assertThat(TokensForTests.withToken(token)
                        .get("/api/v1/my-clusters?tenant=" + rival)
                        .jsonPath()
                        .getList("items"))
                .isEmpty();

        String session = given().redirects()
                .follow(false)
                .header("Sec-Fetch-Site", "same-origin")
                .formParam("token", token)
                .post("/sign-in")
                .cookie("convoy-session");
        assertThat(given().redirects()
                        .follow(false)
                        .cookie("convoy-session", session)
                        .get("/ui")
                        .header("Location"))
                .endsWith("/ui/my-clusters");
        String page =
                given().cookie("convoy-session", session).get("/ui/my-clusters").asString();
        assertThat(page)
                .contains("Is &lt;b&gt;it&lt;/b&gt; ready?", "Set acks=all", clicks.value())
                .doesNotContainPattern("\\bconvoy [a-z]");
        assertThat(page.substring(page.indexOf("<h1>"))).doesNotContain("rival");
        given().redirects()
                .follow(false)
                .cookie("convoy-session", session)
                .get("/ui?view=operator")
                .then()
                .statusCode(200);
        given().redirects().follow(false).get("/ui").then().statusCode(200);
    }

    @Test
    void theDatesAreThoseOfTheScheduleAndTheirChangesAreAnnouncedOnce() {
        List.of(orders, clicks, new ClusterName(rival))
                .forEach(cluster -> fleet.approvePlan(fleet.createPlan(cluster)));
        given().contentType("application/json")
                .body(Map.of("channel", "email", "to", List.of("owner")))
                .put("/api/v1/notification-routes/" + tenant)
                .then()
                .statusCode(200);
        putProgram(", notBefore: " + LocalDate.now(ZoneOffset.UTC).plusDays(1) + "T06:00:00Z");
        scheduleMonitor.recordChanges();
        assertThat(listActions()).as("before the wave is started").isEmpty();
        given().post("/api/v1/waves/with-" + rival + "/start").then().statusCode(200);
        scheduleMonitor.recordChanges();
        scheduleMonitor.recordChanges();
        assertThat(listActions()).containsExactly("cutover.upcoming");

        putProgram(", notBefore: " + LocalDate.now(ZoneOffset.UTC).plusDays(30) + "T00:00:00Z");
        scheduleMonitor.recordChanges();
        scheduleMonitor.recordChanges();

        assertThat(listActions()).containsExactly("cutover.upcoming", "forecast.slipped");
        JsonPath shown = get("/api/v1/my-clusters?cluster=" + clicks).jsonPath();
        JsonPath scheduled = get("/api/v1/program/schedule")
                .jsonPath()
                .setRootPath("clusters.find { it.cluster == '" + clicks + "' }");
        for (String date : List.of("start", "cutover", "end")) {
            assertThat(shown.getString("items[0]." + date)).as(date).isNotNull().isEqualTo(scheduled.getString(date));
        }
    }

    @Test
    void aSketchOfASharedClusterCallsThePromisedWebhookAndReportsAnUnusedKey() {
        String target = "kafka-shared-cluster, cutover: {webhook: env:CLICKS_HOOK}, prefixedTopics: true,"
                + " datacenters: [{name: new, replaces: old, racks: [{name: r1, nodes: 3}]}]";
        given().body("apiVersion: convoy/v1\nkind: Inventory\nfleet: " + tenant + "\nclusters:\n"
                        + CLUSTER.formatted(clicks, "kafka", tenant, "PT1H").replace("stand-in", target))
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(200);

        ChangePlan plan = fleet.createPlan(clicks).plan();

        assertThat(get("/api/v1/my-clusters?cluster=" + clicks).asString()).contains("calls your webhook");
        assertThat(plan.steps()).anyMatch(step -> step.apply() instanceof GeneralStep.Webhook);
        assertThat(plan.findings()).anyMatch(finding -> finding.subject().equals("target.prefixedTopics"));
    }

    private List<String> listActions() {
        return audit.listEntries(0, 100, Optional.of("cluster:" + clicks)).stream()
                .map(entry -> entry.act().act())
                .filter(action -> action.startsWith("cutover.") || action.startsWith("forecast."))
                .toList();
    }
}
