package io.convoy.cli.commands;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.common.base.ClusterName;
import io.convoy.program.scheduling.PretendFleet;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes the throttle of a simulated run through the command line, the API and the console. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class TuneCommandTest {

    @Inject
    PretendFleet fleet;

    private String cluster;
    private String run;

    @BeforeEach
    void startARun() {
        ClusterName name =
                fleet.withFullPlans().importAndApprove(1, Duration.ofHours(1)).get(0);
        cluster = name.value();
        run = "/runs/"
                + PretendFleet.inTransaction(() -> fleet.startRun(name, "one")).id();
    }

    @AfterEach
    void endTheRun() {
        fleet.endActiveRuns();
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void theOperatorsRateOutranksTheWindowsUntilItIsReset() {
        assertThat(CliRunner.run("tune", cluster).out()).contains("none");
        ProgramCalls.putProgram("""
        waves: [{name: one, clusters: [%s]}]
        windows:
          - {name: fast, from: "00:00", to: "00:00", throttle: 80MiB}
          - {name: slow, cron: "0 * * * *", lasts: 2h, throttle: 20MiB}
          - {name: over, spans: ["2020-01-01T00:00/2020-01-02T00:00"], throttle: 1MiB}
        """.formatted(cluster)).then().statusCode(200);

        assertThat(CliRunner.run("tune", cluster, "--throttle", "50MiB", "--reason", "quiet link")
                        .out())
                .contains("50MiB", "operator");
        put(Map.of("throttle", 50 << 20)).then().statusCode(200).body("throttle", equalTo(50 << 20));
        assertThat(CliRunner.run("tune", cluster, "--reset").out()).contains("20MiB", "window");

        assertThat(given().get("/api/v1/clusters/" + cluster + "/evidence")
                        .jsonPath()
                        .getList("decisions.comment", String.class))
                .satisfiesExactly(set -> assertThat(set).contains("50MiB", "quiet link"), reset -> assertThat(reset)
                        .contains("20MiB"));
    }

    @Test
    void theConsoleShowsAndChangesTheRate() {
        given().header("Sec-Fetch-Site", "same-origin")
                .redirects()
                .follow(false)
                .formParams("throttle", "30MiB", "reason", "busy")
                .post("/ui" + run + "/tune")
                .then()
                .statusCode(303);

        assertThat(given().get("/ui" + run).asString()).contains("act-tune", "30MiB a second");
    }

    @Test
    void theLongestFreezeChangesApartFromTheRate() {
        put(Map.of("throttle", "5MiB", "longestFreeze", "3h"))
                .then()
                .statusCode(200)
                .body("longestFreeze", equalTo("PT3H"));
        assertThat(CliRunner.run("tune", cluster, "--longest-freeze", "30m").out())
                .contains("5MiB", "30 min");
        given().header("Sec-Fetch-Site", "same-origin")
                .redirects()
                .follow(false)
                .formParams("longestFreeze", "45m", "reason", "few jobs")
                .post("/ui" + run + "/tune")
                .then()
                .statusCode(303);
        for (String time : List.of("", "soon", "29s", "-1h", "9999d", "9".repeat(40) + "h")) {
            put(Map.of("longestFreeze", time)).then().statusCode(422);
        }
        put(Map.of("throttle", "fast", "longestFreeze", "1h")).then().statusCode(422);

        assertThat(given().get("/ui" + run).asString()).contains("Now: 45 min", "5MiB a second");
    }

    @Test
    void anInvalidRateOrAnEndedRunIsRefused() {
        for (Object rate : List.of("", "fast", "50MB", 0, -1, 50, 1.5, "9PiB", "9".repeat(40), List.of(1), true)) {
            assertThat(put(Map.of("throttle", rate))
                            .then()
                            .statusCode(422)
                            .extract()
                            .asString())
                    .contains("/throttle");
        }
        put(Map.of()).then().statusCode(422);
        assertThat(ProgramCalls.putProgram("windows: [{name: n, from: '01:00', to: '02:00', throttle: 0B}]")
                        .asString())
                .contains("/windows/0", "A throttle is between");

        fleet.endActiveRuns();
        put(Map.of("throttle", "5MiB")).then().statusCode(409);
    }

    private Response put(Map<String, ?> body) {
        return given().contentType(ContentType.JSON).body(body).put("/api/v1" + run + "/tuning");
    }
}
