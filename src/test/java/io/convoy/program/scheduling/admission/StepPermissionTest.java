package io.convoy.program.scheduling.admission;

import static io.convoy.program.scheduling.PretendFleet.ANN;
import static io.convoy.program.scheduling.PretendFleet.inTransaction;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.PollMode;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.execution.store.RunReport.StepStatus;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.Undo;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.rules.admission.WithholdReason;
import io.convoy.program.scheduling.PretendFleet;
import io.convoy.program.scheduling.lifecycle.MigrationState;
import io.convoy.program.scheduling.service.HoldService;
import io.convoy.program.scheduling.state.RunStatus;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests whether a run may take its next step, given the state in a real PostgreSQL. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class StepPermissionTest {

    private static final Step GATE = new Gate("Go on?");
    private static final Step DECOMMISSION = new DecommissionNode("10.0.0.1", "old", false);
    private static final Step NO_RETURN = new PointOfNoReturn("No way back.");

    private final ProgramStartPermission guard;
    private final NextStepReader nextSteps;
    private final RosterCache rosterCache;
    private final HoldService holds;
    private final RunStore runs;
    private final PretendFleet fleet;
    private final Clock clock;

    private ClusterName cluster = new ClusterName("cluster");
    private ClusterName other = new ClusterName("other");

    StepPermissionTest(
            ProgramStartPermission guard,
            NextStepReader nextSteps,
            RosterCache rosterCache,
            HoldService holds,
            RunStore runs,
            PretendFleet fleet,
            Clock clock) {
        this.guard = guard;
        this.nextSteps = nextSteps;
        this.rosterCache = rosterCache;
        this.holds = holds;
        this.runs = runs;
        this.fleet = fleet;
        this.clock = clock;
    }

    @BeforeEach
    void twoClustersInTwoWaves() {
        List<ClusterName> clusters = fleet.importClusters(2, Duration.ofMinutes(1));
        cluster = clusters.get(0);
        other = clusters.get(1);
        program("");
    }

    @AfterEach
    void forgetTheProgram() {
        fleet.endActiveRuns();
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void aHoldOfEachScopeWithholdsItsOwnClustersUntilItIsReleased() {
        for (String scope : List.of("program", "wave:one", "cluster:" + cluster, "region:" + fleet.region())) {
            boolean holdsBoth = scope.equals("program") || scope.startsWith("region");
            assertThat(kept(cluster, next(GATE))).as(scope).isEmpty();

            hold(scope);

            assertThat(kept(cluster, next(GATE))).as(scope).hasValue("Held (" + scope + ") by ann: look");
            assertThat(kept(other, next(GATE)).isPresent()).as(scope).isEqualTo(holdsBoth);
            holds.removeHold(HoldScope.parse(scope), ANN);
        }
        assertThat(kept(cluster, next(GATE))).isEmpty();
    }

    @Test
    void aClusterThatHasLeftTheProgramIsStillHeld() {
        ProgramCalls.putProgram("{}").then().statusCode(200);
        hold("cluster:" + cluster);

        assertThat(kept(cluster, next(GATE))).isPresent();

        holds.removeHold(HoldScope.parse("cluster:" + cluster), ANN);
        assertThat(kept(cluster, next(GATE))).isEmpty();
    }

    @Test
    void anUninterruptibleStepContinuesUnderAHold() {
        hold("cluster:" + cluster);

        assertThat(kept(cluster, next(DECOMMISSION))).isPresent();
        assertThat(kept(cluster, step(DECOMMISSION, Direction.FORWARD, true))).isEmpty();
        assertThat(kept(cluster, step(GATE, Direction.FORWARD, true))).isPresent();

        holds.removeHold(HoldScope.parse("cluster:" + cluster), ANN);
    }

    @Test
    void aHealthCheckClosesThePointOfNoReturn() {
        program("healthChecks: [{name: unanswered, select: 'name=" + cluster + "', query: up}]");

        assertThat(kept(cluster, step(NO_RETURN, Direction.FORWARD, true))).isPresent();
        assertThat(kept(cluster, step(GATE, Direction.FORWARD, true))).isPresent();
    }

    @Test
    void aFreezeWithholdsForwardStepsButNotARollback() {
        program("freezes: [{name: now, select: 'name=" + cluster + "', from: 2020-01-01, to: 2099-01-01}]");

        assertThat(kept(cluster, next(GATE)).orElseThrow()).contains("None of its windows is open");
        assertThat(kept(cluster, step(GATE, Direction.BACK, false))).isEmpty();
        assertThat(kept(other, next(GATE))).isEmpty();
    }

    @Test
    void theLimitCapsHowManyClustersPassTheirPointOfNoReturn() {
        program("limits: {rules: [{by: fleet, pastReturn: 1}]}");
        assertThat(kept(cluster, next(NO_RETURN))).isEmpty();
        assertThat(readStatusBefore(NO_RETURN).state()).isEqualTo(MigrationState.WAITING_FOR_PERSON);

        // Of a run whose plan is not there the worst is assumed.
        inTransaction(() -> {
            runs.insert(run(other, new RunState.NeedsAttention(3, Direction.FORWARD, "stuck")));
            return true;
        });

        assertThat(kept(cluster, next(NO_RETURN)).orElseThrow()).contains("past the point of no return");
        assertThat(readStatusBefore(NO_RETURN).state()).isEqualTo(MigrationState.WAITING_FOR_WINDOW);
        assertThat(readStatusBefore(NO_RETURN).reason().text()).contains("past the point of no return");
        assertThat(kept(cluster, next(GATE))).isEmpty();
    }

    private void program(String more) {
        ProgramCalls.putProgram("waves: [{name: one, clusters: [" + cluster + "]}, {name: two, clusters: [" + other
                        + "]}]\n" + more)
                .then()
                .statusCode(200);
    }

    private void hold(String scope) {
        holds.setHold(HoldScope.parse(scope), "look", Optional.empty(), false, ANN);
    }

    private Optional<String> kept(ClusterName moving, UpcomingStep upcomingStep) {
        return inTransaction(() ->
                        guard.findInterruption(run(moving, new RunState.Running(0)), upcomingStep, clock.instant()))
                .filter(found -> found.cause().selectMode(upcomingStep.workInFlight()) == PollMode.OBSERVE)
                .map(Interruption::reason);
    }

    /** Returns what users see of a run that has not yet attempted the step. */
    private RunStatus readStatusBefore(Step step) {
        Run run = run(cluster, new RunState.Running(0));
        RunReport.StepReport report = new RunReport.StepReport(next(step).planned(), StepStatus.PENDING, List.of());
        Optional<WithholdReason> reason = inTransaction(() -> nextSteps.findWithholdReason(
                run,
                rosterCache.memberOf(run, rosterCache.current()),
                List.of(),
                List.of(report),
                report,
                clock.instant()));
        return new RunStatus(run, Optional.empty(), true, Optional.empty(), reason, Optional.empty(), "");
    }

    private static UpcomingStep next(Step step) {
        return step(step, Direction.FORWARD, false);
    }

    private static UpcomingStep step(Step step, Direction direction, boolean begun) {
        return new UpcomingStep(
                RunRig.step("ahead", step, Undo.by(GATE, "Asks.")),
                direction,
                begun,
                Duration.ofMinutes(1),
                Optional.empty(),
                false);
    }

    private Run run(ClusterName moving, RunState state) {
        Instant now = clock.instant();
        return new Run(RunId.random(), moving, "one", 1, Digest.of("lost"), state, 0, now, now, ANN);
    }
}
