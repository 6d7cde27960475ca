package io.convoy.wave.people;

import static io.convoy.wave.PretendedFleet.ANN;
import static io.convoy.wave.PretendedFleet.inTransaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.program.decide.Phase;
import io.convoy.wave.PretendedFleet;
import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.admission.Waves;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Single clusters are left out of the program and taken up again, over a real PostgreSQL. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ChoicesTest {

    private static final Duration SOON = Duration.ofMinutes(2);

    private final Choices choices;
    private final Waves waves;
    private final WaveReports reports;
    private final PretendedFleet fleet;

    private ClusterName cluster = new ClusterName("cluster");

    ChoicesTest(Choices choices, Waves waves, WaveReports reports, PretendedFleet fleet) {
        this.choices = choices;
        this.waves = waves;
        this.reports = reports;
        this.fleet = fleet;
    }

    @BeforeEach
    void aWaveOfOneCluster() {
        cluster = fleet.approved(1, Duration.ofHours(1)).get(0);
        ProgramCalls.put("waves: [{name: chosen, clusters: [" + cluster + "]}]")
                .then()
                .statusCode(200);
    }

    @AfterEach
    void forgetTheProgram() {
        waves.abort("chosen", ANN);
        fleet.end();
        ProgramCalls.put("{}").then().statusCode(200);
    }

    @Test
    void whoIsSkippedDoesNotStartUntilItIsTakenUpAgain() {
        choices.skip(cluster, "it is sold", ANN);
        waves.start("chosen", ANN);
        await().during(Duration.ofSeconds(2)).atMost(SOON).until(() -> phase() == Phase.SKIPPED);

        choices.retry(cluster, ANN);

        await().atMost(SOON).until(() -> phase() == Phase.MOVING);
    }

    @Test
    void whoMovesCannotBeSkippedNorTakenUpAgain() {
        waves.start("chosen", ANN);
        await().atMost(SOON).until(() -> phase() == Phase.MOVING);

        assertThatThrownBy(() -> choices.skip(cluster, "it is sold", ANN))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("cannot be skipped");
        assertThatThrownBy(() -> choices.retry(cluster, ANN))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("neither skipped nor rolled back");
    }

    @Test
    void whoWasRolledBackGoesAgainWithTheSamePlan() {
        inTransaction(() -> fleet.start(cluster, "chosen"));
        fleet.end();
        assertThat(phase()).isEqualTo(Phase.ROLLED_BACK);

        choices.retry(cluster, ANN);
        assertThat(phase()).isEqualTo(Phase.NOT_STARTED);
        waves.start("chosen", ANN);

        await().atMost(SOON).until(() -> phase() == Phase.MOVING);
    }

    @Test
    void skippingSaysWhy() {
        assertThatThrownBy(() -> choices.skip(cluster, " ", ANN))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("A reason is required");
    }

    private Phase phase() {
        return reports.all().get(0).clusters().get(0).progress();
    }
}
