package io.convoy.cli.client;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import io.convoy.cli.demo.DemoDirectory;
import io.convoy.cli.demo.TestInstance;
import io.convoy.cli.demo.TestStandby;
import io.convoy.cli.server.TestPostgres;
import io.convoy.common.base.RunId;
import io.convoy.lab.nodes.TestLab;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** A whole Convoy on a PostgreSQL with a synchronous standby: the first is killed for good, then the other one's disk is full. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
@Tag("release")
class DatabaseTroubleIT {

    private static final Logger LOG = Logger.getLogger(DatabaseTroubleIT.class);

    private static final String STANDSTILL = "All runs are paused";
    private static final Path PLACE = Path.of("target", "database-trouble").toAbsolutePath();

    private static TestPostgres primary;
    private static TestStandby standby;
    private static FakeExternalSystems world;
    private static TestInstance convoy;
    private static KillRuns runs;

    @BeforeAll
    static void startConvoyOnAPair() throws Exception {
        TestLab.stopSource();
        DemoDirectory place = new DemoDirectory(PLACE);
        place.deleteServerData();
        primary = new TestPostgres(place);
        standby = new TestStandby(primary, place.home().directory().resolve("standby"));
        world = new FakeExternalSystems(Files.createTempDirectory(PLACE, "world"));
        Map<String, String> environment = new HashMap<>(standby.failoverEnvironment());
        environment.putAll(world.environment());
        convoy = new TestInstance(PLACE.resolve("convoy"), environment);
        runs = new KillRuns(primary);
    }

    @AfterAll
    static void endEverything() throws Exception {
        convoy.close();
        runs.close();
        world.close();
        standby.close();
        primary.close();
    }

    @Test
    @Order(1)
    void aStandbyReplacesAKilledPrimaryWithoutLostOrDuplicateEffects() throws Exception {
        WebhookOnlyRuns webhookRuns = WebhookOnlyRuns.start(30, convoy.client(), runs, world);
        awaitThat("under way", webhookRuns::areUnderWay);
        int logged = convoy.readLog().length();

        long killed = System.nanoTime();
        primary.process().destroyForcibly();
        standby.promote();
        long promoted = System.nanoTime();
        runs = new KillRuns(standby.connect());
        Set<String> before = webhookRuns.deliveredIds();
        awaitThat(
                "it goes on",
                () -> webhookRuns.deliveredIds().size() > before.size() || webhookRuns.haveSucceeded(runs));
        LOG.infof(
                "Promoted %d ms after kill -9 of the primary; the first step went on %d ms after that",
                (promoted - killed) / 1_000_000, (System.nanoTime() - promoted) / 1_000_000);

        awaitThat("all ended", () -> webhookRuns.haveSucceeded(runs));
        webhookRuns.assertEachStepHappenedOnce(runs);
        assertAuditIsIntact();
        assertOutageIsNotLoggedPerRun(logLines(logged));
    }

    @Test
    @Order(2)
    void aFullDiskDelaysRunsUntilSpaceIsAvailable() throws Exception {
        KillCell cell = new KillCell(RunId.random(), KillKind.WEBHOOK, KillPoint.AFTER_EFFECT);
        world.holdResponse(cell);
        runs.startRuns(convoy.client(), List.of(cell));
        awaitThat("called", () -> world.hasEffectHappened(cell));
        String webhook = cell.webhookId(KillCell.FIRST_STEP);
        try (FullDisk disk = new FullDisk(standby)) {
            WebhookOnlyRuns webhookRuns = WebhookOnlyRuns.start(15, convoy.client(), runs, world);
            awaitThat("under way", webhookRuns::areUnderWay);
            int logged = convoy.readLog().length();

            disk.fill();
            world.releaseResponse(cell);
            awaitThat("not ready", () -> !convoy.client().isReady());
            awaitThat("told", () -> logLines(logged).stream().anyMatch(line -> line.contains(STANDSTILL)));
            Set<String> before = webhookRuns.deliveredIds();
            assertThatThrownBy(() -> convoy.client().put("/holds/program", Map.of("reason", "Nobody can note it.")))
                    .isInstanceOfSatisfying(ApiErrorException.class, refusal -> assertThat(refusal.status())
                            .isEqualTo(503));

            assertThat(webhookRuns.deliveredIds()).isEqualTo(before);
            // A quick one may have ended before the disk was full; the one that was held cannot have.
            assertThat(runs.readStates(webhookRuns.runs())).isSubsetOf("PENDING", "RUNNING", "WAITING", "SUCCEEDED");
            assertThat(runs.readStates(List.of(cell.run()))).containsExactly("RUNNING");
            assertThat(logLines(logged))
                    .as("log while the disk was full")
                    .anyMatch(line -> line.contains(STANDSTILL) && line.contains("could not extend file"))
                    .hasSizeLessThan(20);

            disk.freeSpace();
            awaitThat("all ended", () -> webhookRuns.haveSucceeded(runs));
            webhookRuns.assertEachStepHappenedOnce(runs);
            awaitThat("ended", () -> runs.readStates(List.of(cell.run())).contains("SUCCEEDED"));
            // The effect could not be recorded, so it was repeated with the same id.
            assertThat(world.deliveries())
                    .hasEntrySatisfying(webhook, times -> assertThat(times).isGreaterThan(1));
        }
        assertThat(runs.readAttempts(cell.run()))
                .containsExactlyInAnyOrder("cell FORWARD 1 DONE", "last FORWARD 1 DONE");
        awaitThat("ready again", () -> convoy.client().isReady());
        assertAuditIsIntact();
    }

    @Test
    @Order(3)
    void convoyWaitsForADatabaseThatCrashedOnAFullDisk() throws Exception {
        try (FullDisk disk = new FullDisk(standby)) {
            WebhookOnlyRuns webhookRuns = WebhookOnlyRuns.start(15, convoy.client(), runs, world);
            awaitThat("under way", webhookRuns::areUnderWay);
            int logged = convoy.readLog().length();

            disk.fillIncludingWal();
            awaitThat("told", () -> logLines(logged).stream().anyMatch(line -> line.contains(STANDSTILL)));
            disk.freeSpace();
            standby.restart();
            runs = new KillRuns(standby.connect());

            awaitThat("all ended", () -> webhookRuns.haveSucceeded(runs));
            webhookRuns.assertEachStepHappenedOnce(runs);
            assertOutageIsNotLoggedPerRun(logLines(logged));
        }
        assertAuditIsIntact();
    }

    /** Only the scheduler's supervisor and the notification listener keep a connection while the server is idle. */
    @Test
    @Order(4)
    void thePoolHasLostNoConnectionInTheOutages() {
        URI metrics = convoy.client().resolveUrl("/").resolve("/q/metrics");

        await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> assertThat(
                        given().accept("text/plain").get(metrics).asString().lines())
                .filteredOn(line -> line.startsWith("agroal_active_count"))
                .singleElement(STRING)
                .endsWith(" 2.0"));
    }

    @Test
    @Order(5)
    void anInstanceWhoseLoginIsRefusedNeverAnswersAPollFromMemory() throws Exception {
        convoy.client().postBytes("/inventory/imports?format=yaml", """
                {apiVersion: convoy/v1, kind: Inventory, fleet: polled, clusters: [{name: polled, kind: cassandra, version: 5.0.9,
                  datacenters: [{name: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}],
                  target: {strategy: pretend,
                    datacenters: [{name: new, replaces: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]}}]}
                """.getBytes(StandardCharsets.UTF_8));
        URI poll = convoy.client().resolveUrl("/api/v1/clusters/polled/schema-changes");
        given().get(poll).then().statusCode(200);

        try (Connection connection = standby.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("alter role convoy nologin");
            statement.execute("select pg_terminate_backend(pid) from pg_stat_activity where usename = 'convoy'");
            statement.execute(
                    "insert into operator_freeze values ('polled', 'repair', now() + interval '1 day', 'ann', now(), now())");
            awaitThat("login refused", () -> {
                int status = given().get(poll).statusCode();
                assertThat(status).isIn(423, 503);
                statement.execute("select pg_terminate_backend(pid) from pg_stat_activity where usename = 'convoy'");
                return status == 503;
            });
            given().get(convoy.client().resolveUrl("/api/v1/clusters/polled/status"))
                    .then()
                    .statusCode(503);
            statement.execute("alter role convoy login");
        }

        // A later poll may still get one of the pool's terminated connections.
        int firstAnswer = await("answered again")
                .atMost(Duration.ofMinutes(3))
                .until(() -> given().get(poll).statusCode(), status -> status != 503);
        assertThat(firstAnswer).isEqualTo(423);
    }

    /** Once more where it went away again, or has lasted for a minute. */
    private static void assertOutageIsNotLoggedPerRun(List<String> log) {
        assertThat(log).filteredOn(line -> line.contains(STANDSTILL)).hasSizeBetween(1, 3);
        assertThat(log).noneMatch(line -> line.startsWith("\tat "));
        assertThat(log).hasSizeLessThan(50);
    }

    /** Returns the log's entries since then, except those of completed work. */
    private static List<String> logLines(int since) {
        return convoy.readLog()
                .substring(since)
                .lines()
                .filter(line -> !line.contains(" done: "))
                .toList();
    }

    private static void assertAuditIsIntact() {
        assertThat(convoy.client().get("/audit/verification").path("intact").asBoolean())
                .isTrue();
    }

    private static void awaitThat(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }
}
