package io.convoy.program.scheduling.admission;

import static io.convoy.program.scheduling.PretendFleet.ANN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.ClusterName;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.migration.execution.run.RunState;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.scheduling.PretendFleet;
import io.convoy.program.scheduling.service.HoldService;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests automatic admission in a server that moves pretend clusters. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class AutomaticAdmissionTest {

    private static final Duration FOR_EVER = Duration.ofHours(1);
    private static final Duration SOON = Duration.ofMinutes(2);

    private final WaveService waves;
    private final WaveReports reports;
    private final HoldService holds;
    private final AuditLog audit;
    private final PretendFleet fleet;
    private final MigratedClusterStore inventory;
    private final AdmissionCycle admission;

    AutomaticAdmissionTest(
            WaveService waves,
            WaveReports reports,
            HoldService holds,
            AuditLog audit,
            PretendFleet fleet,
            MigratedClusterStore inventory,
            AdmissionCycle admission) {
        this.inventory = inventory;
        this.admission = admission;
        this.waves = waves;
        this.reports = reports;
        this.holds = holds;
        this.audit = audit;
        this.fleet = fleet;
    }

    @AfterEach
    void forgetTheProgram() {
        waves.abortWave("starting", ANN);
        fleet.endActiveRuns();
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void readyClustersStartUpToTheLimitAndTheOthersReportWhyTheyWait() {
        ClusterName unapproved = fleet.importClusters(1, FOR_EVER).get(0);
        List<ClusterName> ready = fleet.importAndApprove(3, FOR_EVER);
        program("limits: {clusters: 2}", unapproved, ready.get(0), ready.get(1), ready.get(2));
        assertThat(kinds()).containsOnly("WAVE_STANDS");

        waves.startWave("starting", ANN);

        await().atMost(SOON).until(() -> kinds().equals(List.of("UNREADY", "AT_LIMIT")));
        // A cluster that may start has no withhold reason, even just before it starts.
        await().atMost(SOON).until(() -> fleet.findRunState(ready.get(1))
                .filter(RunState::isDriven)
                .isPresent());
        assertThat(audit.listEntries(0, 100, Optional.of(ready.get(0).value())))
                .extracting(entry -> entry.act().act())
                .contains("run.admitted");
    }

    @Test
    void nothingStartsWhileAnImportMayStillChangeTheApprovedTarget() {
        ClusterName cluster = fleet.importAndApprove(1, FOR_EVER).get(0);
        program("", cluster);

        QuarkusTransaction.requiringNew().timeout(600).run(() -> {
            inventory.lockInventory();
            QuarkusTransaction.suspendingExisting().run(() -> {
                waves.startWave("starting", ANN);
                admission.runCycle();
                assertThat(fleet.findRunState(cluster)).isEmpty();
            });
        });

        await().atMost(SOON).until(() -> fleet.findRunState(cluster).isPresent());
    }

    @Test
    void eachFinishedClusterMakesRoomForTheNext() {
        List<ClusterName> clusters = fleet.importAndApprove(3, Duration.ofMillis(50));
        program("limits: {clusters: 1}", clusters.toArray(ClusterName[]::new));

        waves.startWave("starting", ANN);

        await().atMost(SOON).until(() -> clusters.stream().allMatch(cluster -> fleet.findRunState(cluster)
                .filter(RunState.Succeeded.class::isInstance)
                .isPresent()));
    }

    @Test
    void nothingStartsUnderAHoldAndClustersStartAsSoonAsItIsReleased() {
        ClusterName cluster = fleet.importAndApprove(1, FOR_EVER).get(0);
        program("", cluster);
        HoldScope scope = HoldScope.parse("region:" + fleet.region());
        holds.setHold(scope, "look", Optional.empty(), false, ANN);

        waves.startWave("starting", ANN);

        await().during(Duration.ofSeconds(2))
                .atMost(SOON)
                .until(() -> kinds().equals(List.of("HELD"))
                        && fleet.findRunState(cluster).isEmpty());
        holds.removeHold(scope, ANN);
        await().atMost(SOON).until(() -> fleet.findRunState(cluster).isPresent());
    }

    @Test
    void aWaveThatIsPausedKeepsItsRunsWhereTheyAreUntilItIsResumed() {
        ClusterName cluster = fleet.importAndApprove(1, FOR_EVER).get(0);
        program("", cluster);
        waves.startWave("starting", ANN);
        await().atMost(SOON).until(() -> fleet.findRunState(cluster).isPresent());

        waves.pauseWave("starting", ANN);

        await().atMost(SOON).until(() -> fleet.findRunState(cluster).orElseThrow() instanceof RunState.Paused);
        waves.resumeWave("starting", ANN);
        await().atMost(SOON)
                .until(() -> fleet.findRunState(cluster).orElseThrow().isDriven());
    }

    private static void program(String limits, ClusterName... clusters) {
        ProgramCalls.putProgram("waves: [{name: starting, clusters: " + List.of(clusters) + "}]\n" + limits)
                .then()
                .statusCode(200);
    }

    /** Returns the withhold reasons of the clusters that have not started, in order. */
    private List<String> kinds() {
        return reports.listReports().get(0).clusters().stream()
                .flatMap(cluster -> cluster.waitsFor().stream())
                .map(WaveReports.Waits::kind)
                .collect(Collectors.toList());
    }
}
