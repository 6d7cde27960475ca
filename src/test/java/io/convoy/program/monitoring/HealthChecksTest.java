package io.convoy.program.monitoring;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;

import io.convoy.InstalledPrograms;
import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.cli.commands.CliRunner;
import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.webhook.delivery.ServiceClient;
import io.convoy.program.rules.model.HealthCheck;
import io.convoy.program.scheduling.PretendFleet;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusMock;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus holds and releases a run, whose steps are simulated. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class HealthChecksTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final PretendFleet fleet;
    private final HealthEvaluator evaluator;
    private final MonitoringConfig config;
    private final ServiceClient http;

    @TempDir
    Path directory;

    HealthChecksTest(PretendFleet fleet, HealthEvaluator evaluator, MonitoringConfig config, ServiceClient http) {
        this.fleet = fleet;
        this.evaluator = evaluator;
        this.config = config;
        this.http = http;
    }

    @AfterEach
    void removeProgram() {
        fleet.endActiveRuns();
        ProgramCalls.putProgram("{}").then().statusCode(200);
        get("/api/v1/holds").then().body(not(containsString("check:")));
    }

    @Test
    void aFailingCheckHoldsARunUntilItRecoversButLetsItRollBack() throws Exception {
        InstalledPrograms.require("prometheus");
        ClusterName cluster = fleet.importAndApprove(1, Duration.ofDays(1)).get(0);
        try (PrometheusForTests prometheus = new PrometheusForTests(directory)) {
            connectTo(prometheus);
            prometheus.scrape("127.0.0.1", Map.of(), formatMetrics(0)).apply();
            assertResults();
            assertThat(saveProgram(cluster)).contains("would have set 1 hold", "without data", "It passes now");
            run("wave", "start", cluster.value());
            awaitReason(cluster, "creating the new nodes");

            prometheus.setMetrics("127.0.0.1", formatMetrics(7));
            awaitReason(cluster, "Held (check:errors)", "false for 1 of 2 series");
            assertThat(run("get", "checks")).contains("FAILING");
            get("/api/v1/today").then().body(containsString("convoy get checks"));
            get("/ui/program").then().body(containsString("is failing"), containsString("A health check holds"));
            get("/api/v1/program/timeline").then().statusCode(200);

            prometheus.setMetrics("127.0.0.1", "errors{app=\"a\"} 0\n");
            await().atMost(PATIENCE)
                    .until(
                            () -> run("get", "checks", "-o", "json"),
                            checks -> checks.contains("HEALTHY") || checks.contains("vanished"));
            assertThat(run("get", "checks", "-o", "json")).contains("FAILING", "app=b");

            prometheus.setMetrics("127.0.0.1", formatMetrics(0));
            awaitReason(cluster, "creating the new nodes");

            prometheus.addFailingRemoteStorage();
            awaitReason(cluster, "may be incomplete");
        }
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(run("get", "checks", "-o", "json"))
                .contains("FAILING", "The request to Prometheus failed"));
        run("rollback", cluster.value());
        awaitReason(cluster, "undoing creating the new nodes");

        run("release", "check:errors");
        assertThat(run("get", "checks")).contains("IGNORED");
        assertThat(get("/api/v1/audit?subject=check:errors").jsonPath().getList("items.act", String.class))
                .containsExactly("hold.set", "hold.removed", "hold.set", "hold.removed");
    }

    private void assertResults() {
        assertThat(List.of("errors < 1", "up", "errors != 3", "scalar(up) == 1", "errors < on() group_left up"))
                .allSatisfy(query -> assertThat(backtest(query).problem()).isEmpty());
        Map.of(
                        "missing < 1",
                        "no data",
                        "errors / 0 < 1",
                        "false for 2",
                        "errors / 0 != 1",
                        "false for 2",
                        "up * 3",
                        "returns 3",
                        "up[1m]",
                        "instant vector",
                        "nonsense(up)",
                        "refuses")
                .forEach((query, problem) ->
                        assertThat(backtest(query).summary()).contains(problem));
        // This condition is false in the same hour of each day, and not at either end of the week.
        int hour = (ZonedDateTime.now(ZoneOffset.UTC).getHour() + 12) % 24;
        assertThat(backtest("hour() != " + hour).lastWeek())
                .contains(new Backtest.HoldTotals(7, Duration.ofMinutes(7 * 65), Duration.ZERO));
        given().header("Sec-Fetch-Site", "same-origin")
                .formParam("document", "healthChecks: [{name: draft, query: 1 < 2}]")
                .formParam("base", "{}")
                .formParam("version", 0)
                .post("/ui/program/change/trial")
                .then()
                .body(containsString("draft would have set no hold"));
    }

    private Backtest backtest(String query) {
        return evaluator
                .backtest(List.of(new HealthCheck("a", Optional.empty(), query, Optional.empty(), Optional.empty())))
                .get(0);
    }

    /** Stands in for the setting with Prometheus' URL, which would need a restart. */
    private void connectTo(PrometheusForTests prometheus) {
        QuarkusMock.installMockForType(
                new PrometheusServers(config, http) {
                    @Override
                    PrometheusClient createClient() {
                        return createClient(prometheus.url());
                    }
                },
                PrometheusServers.class);
    }

    private String saveProgram(ClusterName cluster) throws IOException {
        return run(
                "program",
                Files.writeString(directory.resolve("program.yaml"), """
                waves: [{name: %1$s, clusters: [%1$s]}]
                healthChecks: [{name: errors, select: name=%1$s, query: errors < 1, healthyFor: 1s, interval: 2s}]
                """.formatted(cluster))
                        .toString());
    }

    private static String formatMetrics(int errors) {
        return "errors{app=\"a\"} 0\nerrors{app=\"b\"} " + errors + "\n";
    }

    private void awaitReason(ClusterName cluster, String... texts) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(
                        fleet.findRunState(cluster).map(RunState::reason).orElse(""))
                .contains(texts));
    }

    private static String run(String... arguments) {
        CliRunner.CommandOutput output = CliRunner.run(arguments);
        assertThat(output.exitCode()).as(output.err()).isZero();
        return output.out();
    }
}
