package io.convoy.program.scheduling.admission;

import static io.convoy.program.scheduling.PretendFleet.ANN;
import static io.convoy.program.scheduling.PretendFleet.inTransaction;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.review.PlanRevision;
import io.convoy.program.rules.admission.ClusterProgress;
import io.convoy.program.rules.admission.Phase;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.scheduling.PretendFleet;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the situation of a cluster that admission reads from a real PostgreSQL. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class SituationReaderTest {

    private static final Duration LENGTH = Duration.ofMinutes(1);
    private static final RunState STUCK = new RunState.NeedsAttention(1, RunState.Direction.FORWARD, "stuck");

    private final SituationReader situationReader;
    private final RosterCache rosterCache;
    private final RunStore runs;
    private final PretendFleet fleet;
    private final Clock clock;

    SituationReaderTest(
            SituationReader situationReader, RosterCache rosterCache, RunStore runs, PretendFleet fleet, Clock clock) {
        this.situationReader = situationReader;
        this.rosterCache = rosterCache;
        this.runs = runs;
        this.fleet = fleet;
        this.clock = clock;
    }

    @AfterEach
    void endTheRuns() {
        fleet.endActiveRuns();
    }

    @Test
    void aClusterWaitsForItsImportItsPlanAndItsApproval() {
        ClusterName cluster = fleet.importClusters(1, LENGTH).get(0);

        assertThat(progress(new ClusterName("nowhere"))
                        .planProblem()
                        .orElseThrow()
                        .toString())
                .contains("not in the inventory");
        assertThat(progress(cluster).planProblem().orElseThrow().toString()).contains("has no plan");
        PlanRevision plan = fleet.createPlan(cluster);
        assertThat(progress(cluster).planProblem().orElseThrow().toString()).contains("not approved");
        fleet.approvePlan(plan);
        assertThat(progress(cluster)).isEqualTo(ClusterProgress.notStarted(java.util.Optional.empty()));
    }

    @Test
    void aRunDeterminesItsClustersProgress() {
        ClusterName moving = fleet.importAndApprove(1, LENGTH).get(0);
        ClusterName moved = fleet.importAndApprove(1, LENGTH).get(0);

        ranInto(STUCK, moving);
        ranInto(new RunState.Succeeded(), moved);

        assertThat(progress(moving)).matches(ClusterProgress::needsAttention).matches(it -> it.phase() == Phase.MOVING);
        assertThat(progress(moved).phase()).isEqualTo(Phase.SUCCEEDED);
    }

    @Test
    void aRolledBackClusterStartsAgainWhenAPlanIsApprovedForIt() {
        ClusterName cluster = fleet.importAndApprove(1, LENGTH).get(0);
        ranInto(new RunState.RolledBack(), cluster);
        assertThat(progress(cluster).phase()).isEqualTo(Phase.ROLLED_BACK);

        fleet.approvePlan(fleet.createPlan(cluster));

        assertThat(progress(cluster).phase()).isEqualTo(Phase.NOT_STARTED);
    }

    @Test
    void thePointOfNoReturnIsReadOnlyIfALimitCountsIt() {
        ClusterName cluster = fleet.importAndApprove(1, LENGTH).get(0);
        // Of a run whose plan is not there the worst is assumed.
        ranInto(STUCK, cluster);

        assertThat(progress(cluster, "clusters: 1").pastPointOfNoReturn()).isFalse();
        assertThat(progress(cluster, "rules: [{by: fleet, pastReturn: 1}]").pastPointOfNoReturn())
                .isTrue();
    }

    private ClusterProgress progress(ClusterName cluster) {
        return progress(cluster, "clusters: 1");
    }

    private ClusterProgress progress(ClusterName cluster, String limits) {
        String program = "limits: {%s}\nwaves: [{name: asked, clusters: [%s]}]".formatted(limits, cluster);
        return inTransaction(() -> {
            ProgramRoster roster = rosterCache.buildRoster(ProgramSerializer.parse(program));
            return situationReader.readSituation(roster).clusterProgress().get(0);
        });
    }

    private void ranInto(RunState state, ClusterName cluster) {
        Instant now = clock.instant();
        inTransaction(() -> {
            runs.insert(new Run(RunId.random(), cluster, "past", 7, Digest.of("lost"), state, 0, now, now, ANN));
            return true;
        });
    }
}
