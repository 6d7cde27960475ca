package io.convoy.program.readiness;

import static io.convoy.program.scheduling.PretendFleet.ANN;
import static io.convoy.program.scheduling.PretendFleet.inTransaction;
import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.common.database.Sql;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.Undo;
import io.convoy.program.scheduling.PretendFleet;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ControlsTest {
    private static final String CONTROLS = "/api/v1/controls";

    private final PretendFleet fleet;
    private final ControlEnforcer enforcer;
    private final Sql sql;
    private ClusterName cluster = new ClusterName("unset");
    /** Follows {@code cluster} in its wave. Once it has started, admission has decided on {@code cluster}. */
    private ClusterName follower = cluster;

    ControlsTest(PretendFleet fleet, ControlEnforcer enforcer, DataSource database) {
        this.fleet = fleet;
        this.enforcer = enforcer;
        this.sql = new Sql(database);
    }

    @BeforeEach
    void approveTwoClustersOfOneWave() {
        List<ClusterName> clusters = fleet.importAndApprove(2, Duration.ofHours(1));
        cluster = clusters.get(0);
        follower = clusters.get(1);
        putProgram(cluster.value());
    }

    @AfterEach
    void removeControlsAndProgram() {
        given().post("/api/v1/waves/" + cluster + "/abort");
        fleet.endActiveRuns();
        upload("controls: []").then().statusCode(200);
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void anOpenControlWithholdsItsClusterUntilTheGapIsAccepted() {
        String file = "id,title,owner,required by\nCC6.1,<b>Encryption</b>,security,cluster:" + cluster;
        upload(file).then().statusCode(200).body("items[0].waitingClusters", contains(cluster.value()));
        given().post("/api/v1/waves/" + cluster + "/start").then().statusCode(200);
        awaitStart(follower);

        assertThat(fleet.findRunState(cluster)).isEmpty();
        get("/api/v1/clusters/" + cluster + "/explain")
                .then()
                .body("keptBy", equalTo("CONTROL"))
                .body("reason", containsString("control CC6.1 is open"));
        get("/api/v1/today").then().body("items.act", hasItem("security: meet or accept the control CC6.1"));
        assertThat(get("/ui/controls").asString()).contains("&lt;b&gt;Encryption", "1 waiting");
        decide(Map.of("state", "accepted", "reason", "public data")).then().statusCode(422);

        decide(Map.of("state", "accepted", "reason", "public data", "until", "2099-01-01"))
                .then()
                .statusCode(200);

        awaitStart(cluster);
        upload(file).then().body("items[0].state", equalTo("accepted")).body("items[0].decidedBy", equalTo("bea"));
        upload(get(CONTROLS).asString())
                .then()
                .body("items[0].until", equalTo("2099-01-01"))
                .body("items[0].decidedBy", equalTo("bea"));
        get("/api/v1/audit?subject=control:CC6.1")
                .then()
                .body("items.findAll { it.act == 'control.accepted' }.details.reason", contains("public data"));
    }

    @Test
    void anExpiredControlWithholdsThePointOfNoReturnButNoOtherStep() {
        upload("- {id: CC6.1, title: T, owner: O, requiredBy: 'wave:" + cluster
                        + "', state: met, evidence: E, until: 2020-01-01}")
                .then()
                .statusCode(200);

        assertThat(findWithholdReason(new GeneralStep.PointOfNoReturn("Go?"), Direction.FORWARD)
                        .orElseThrow())
                .contains("was met only until 2020-01-01");
        assertThat(findWithholdReason(new GeneralStep.PointOfNoReturn("Go?"), Direction.BACK))
                .isEmpty();
        assertThat(findWithholdReason(new GeneralStep.Gate("Go?"), Direction.FORWARD))
                .isEmpty();

        decide(Map.of("state", "met", "evidence", "audited again")).then().statusCode(200);
        assertThat(findWithholdReason(new GeneralStep.PointOfNoReturn("Go?"), Direction.FORWARD))
                .isEmpty();
    }

    @Test
    void aControlForThePointOfNoReturnLetsTheClusterStart() {
        upload("- {id: CC6.1, title: T, owner: O, requiredBy: program, before: point-of-no-return}")
                .then()
                .statusCode(200);
        given().post("/api/v1/waves/" + cluster + "/start").then().statusCode(200);

        awaitStart(cluster);
        assertThat(findWithholdReason(new GeneralStep.PointOfNoReturn("Go?"), Direction.FORWARD))
                .isPresent();
    }

    @Test
    void anUnreadableControlOrARenamedWaveWithholdsEveryCluster() {
        upload("- {id: CC6.1, title: T, owner: O, requiredBy: 'wave:" + cluster + "'}")
                .then()
                .statusCode(200);
        putProgram("renamed");
        assertThat(findWithholdReason(new GeneralStep.PointOfNoReturn("Go?"), Direction.FORWARD)
                        .orElseThrow())
                .contains("no longer exists");

        sql.execute("update readiness_control set document = '{}'");

        get(CONTROLS)
                .then()
                .body("items[0].problem", equalTo("cannot be read"))
                .body("items[0].waitingClusters.size()", equalTo(2));
        assertThat(findWithholdReason(new GeneralStep.PointOfNoReturn("Go?"), Direction.FORWARD)
                        .orElseThrow())
                .contains("cannot be read");
    }

    @Test
    void aControlThatExpiresBeforeItsClustersStartIsReportedInAdvance() {
        LocalDate start = LocalDate.now(ZoneOffset.UTC).plusDays(30);
        ProgramCalls.putProgram("waves: [{name: late, clusters: [" + cluster + ", " + follower + "], notBefore: "
                        + start + "T00:00:00Z}]")
                .then()
                .statusCode(200);
        String control = "- {id: CC6.1, title: T, owner: O, requiredBy: 'cluster:" + cluster
                + "', state: met, evidence: E, until: %s}";

        upload(control.formatted(start.minusDays(1))).then().statusCode(200);
        get("/api/v1/today").then().body("items.act", hasItem("O: renew the control CC6.1"));
        get("/ui").then().statusCode(200);
        get("/api/v1/reports/status").then().body("controls.waitingClusters", contains(1));

        upload(control.formatted(start)).then().statusCode(200);
        assertThat(get("/api/v1/today").asString()).doesNotContain("renew the control");
    }

    @Test
    void aRefusedFileChangesNothing() {
        upload("id,title,owner\nkept,T,O").then().statusCode(200);

        upload("id,title,owner,required by\nnew,T,O,wave:misspelt")
                .then()
                .statusCode(422)
                .body("problems[0].line", equalTo(2))
                .body("problems[0].column", equalTo(4));

        get(CONTROLS).then().body("items.id", contains("kept"));
    }

    private void putProgram(String wave) {
        ProgramCalls.putProgram("limits: {clusters: 99}\nwaves: [{name: " + wave + ", clusters: [" + cluster + ", "
                        + follower + "]}]")
                .then()
                .statusCode(200);
    }

    private void awaitStart(ClusterName started) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> fleet.findRunState(started).isPresent());
    }

    private Optional<String> findWithholdReason(Step step, Direction direction) {
        Instant now = Instant.parse("2027-01-01T00:00:00Z");
        Run run = new Run(
                RunId.random(),
                cluster,
                cluster.value(),
                1,
                Digest.of("plan"),
                new RunState.Running(0),
                0,
                now,
                now,
                ANN);
        UpcomingStep upcoming = new UpcomingStep(
                RunRig.step("next", step, Undo.none("Final.")),
                direction,
                true,
                Duration.ZERO,
                Optional.empty(),
                false);
        return inTransaction(() -> enforcer.findInterruption(run, upcoming, now))
                .map(Interruption::reason);
    }

    private static Response upload(String file) {
        return given().contentType("text/plain; charset=UTF-8").body(file).put(CONTROLS);
    }

    private static Response decide(Map<String, String> body) {
        return given().header("X-Convoy-Actor", "bea")
                .contentType("application/json")
                .body(body)
                .put(CONTROLS + "/CC6.1/state");
    }
}
