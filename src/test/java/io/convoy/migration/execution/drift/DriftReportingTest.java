package io.convoy.migration.execution.drift;

import static io.convoy.migration.execution.run.RunRig.ANN;
import static io.convoy.migration.execution.run.RunRig.inTransaction;
import static io.convoy.migration.execution.run.RunRig.waitingOutcome;
import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import io.convoy.PostgresForTests;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.amendment.AmendmentService;
import io.convoy.migration.execution.drift.DriftLedger.WatchedRun;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.DriftProbe;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.DriftStore;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.KafkaStep.UpgradeQuorum;
import io.convoy.migration.plan.model.Undo;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests drift from its detection to its acceptance by an operator, over a real PostgreSQL. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class DriftReportingTest {

    private static final Difference SUDDEN = new Difference("keyspace sudden", "new", "none of this name");
    private static final Difference STRANGER = new Difference("node 10.9.9.9", "new in dc_old r1", "no such node");

    private final RunRig.Factory parts;
    private final DriftStore table;
    private final DriftCheckSettings settings;
    private final FakeChangeProbe probe = new FakeChangeProbe();
    private final AmendmentService amendments;

    private RunRig rig;
    private DriftLedger changes;
    private DriftDetector detector;

    DriftReportingTest(
            RunRig.Factory parts, DriftStore table, DriftCheckSettings settings, AmendmentService amendments) {
        this.parts = parts;
        this.table = table;
        this.settings = settings;
        this.amendments = amendments;
    }

    @BeforeEach
    void begin() {
        rig = parts.startRun(DriftReportingTest::plan);
        changes = new ChangesInTransactions();
        detector = new DriftDetector(
                List.of(probe), changes, rig.inventory, new NoteStore(), settings, rig.clock, amendments);
        taken(rig.clock.instant());
    }

    @AfterEach
    void end() {
        rig.endAndCheckHistory();
    }

    @Test
    void aChangeIsReportedAtTheNextSafePointWithARemedy() {
        probe.found = List.of(SUDDEN, STRANGER);
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);

        rig.pollUntilIdle();

        assertThat(rig.scripts.calls()).isEmpty();
        assertThat(rig.state()).isInstanceOfSatisfying(RunState.NeedsAttention.class, stands -> assertThat(
                        stands.reason())
                .startsWith("The cluster was changed outside this run: keyspace sudden is new, expected none of this"
                        + " name; node 10.9.9.9 is new in dc_old r1, expected no such node. convoy amend"));
        assertThat(rig.findAuditEntries("cluster.changed")).hasSize(1);
    }

    @Test
    void theApiShowsReportedChangesAndWhetherTheyAreAccepted() {
        String changed = "/api/v1/runs/" + rig.run + "/changes";
        provokeReport(SUDDEN);
        get(changed)
                .then()
                .body("items.subject", equalTo(List.of(SUDDEN.subject())))
                .body("items[0].accepted", equalTo(false));

        rig.sendCommand(runs -> runs.retry(rig.run, ANN));

        get(changed).then().body("items.accepted", equalTo(List.of(true)));
    }

    @Test
    void aChangeSeenInOnlyOneCheckIsNotReported() {
        probe.found = List.of(SUDDEN);
        detector.checkRun(rig.run);
        probe.found = List.of();
        detector.checkRun(rig.run);
        probe.found = List.of(SUDDEN);
        detector.checkRun(rig.run);

        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
    }

    @Test
    void allUnacceptedChangesAreReportedBeforeAnIrreversibleStep() {
        probe.found = List.of(SUDDEN);
        assertThat(detector.findUnacceptedDrift(rig.run))
                .as("at the first look")
                .containsExactly(SUDDEN);

        provokeReport(SUDDEN);
        rig.sendCommand(runs -> runs.retry(rig.run, ANN));
        probe.found = List.of(SUDDEN, STRANGER);

        assertThat(detector.findUnacceptedDrift(rig.run)).containsExactly(STRANGER);
    }

    @Test
    void aRetryAcceptsTheChangeIsAuditedAndPreventsASecondReport() {
        provokeReport(SUDDEN);

        rig.sendCommand(runs -> runs.retry(rig.run, ANN));
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);
        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
        assertThat(rig.findAuditEntries("cluster.change-accepted"))
                .singleElement()
                .satisfies(entry -> {
                    assertThat(entry.act().actor()).isEqualTo(ANN);
                    assertThat(entry.act().details()).contains("keyspace sudden is new");
                });
    }

    @Test
    void aChangeOtherThanTheAcceptedOneIsReportedSeparately() {
        provokeReport(SUDDEN);
        rig.sendCommand(runs -> runs.retry(rig.run, ANN));
        probe.found = List.of(SUDDEN, STRANGER);
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);

        rig.pollOnce();

        assertThat(rig.state().reason()).contains("10.9.9.9").doesNotContain("sudden");
    }

    @Test
    void resumingAfterAPauseOrRollingBackAlsoAcceptsTheChange() {
        provokeReport(SUDDEN);
        rig.sendCommand(runs -> runs.pause(rig.run, ANN));
        rig.sendCommand(runs -> runs.resume(rig.run, ANN));
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);
        rig.pollOnce();
        assertThat(rig.state()).isInstanceOf(RunState.Running.class);

        probe.found = List.of(SUDDEN, STRANGER);
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);
        rig.pollOnce();
        rig.sendCommand(runs -> runs.rollBack(rig.run, ANN));
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);
        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.RolledBack.class);
        assertThat(rig.findAuditEntries("cluster.change-accepted")).hasSize(2);
    }

    @Test
    void aRunPausedBeforeTheReportGetsItWhenResumed() {
        probe.found = List.of(SUDDEN);
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);
        rig.sendCommand(runs -> runs.pause(rig.run, ANN));
        rig.pollOnce();
        assertThat(rig.state()).isInstanceOf(RunState.Paused.class);

        rig.sendCommand(runs -> runs.resume(rig.run, ANN));
        rig.pollOnce();

        assertThat(rig.state()).isInstanceOf(RunState.NeedsAttention.class);
        assertThat(rig.findAuditEntries("cluster.change-accepted")).isEmpty();
    }

    @Test
    void aStepThatCannotBeInterruptedIsFinishedFirst() {
        changeDuringAnUninterruptibleStep();

        rig.pollOnce();
        assertThat(rig.state()).isInstanceOf(RunState.Waiting.class);
        rig.pollUntilIdle();

        assertThat(rig.scripts.calls()).endsWith("upgrade-quorum");
        assertThat(rig.state())
                .isInstanceOfSatisfying(RunState.NeedsAttention.class, stands -> assertThat(stands.step())
                        .isEqualTo(2));
    }

    private void changeDuringAnUninterruptibleStep() {
        rig.scripts.scriptOutcomes("upgrade-quorum", waitingOutcome(), waitingOutcome());
        rig.pollOnce();
        rig.pollOnce();
        probe.found = List.of(SUDDEN);
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);
    }

    @Test
    void aChangeRevertedBeforeTheSafePointIsNotReported() {
        changeDuringAnUninterruptibleStep();
        probe.found = List.of();
        detector.checkRun(rig.run);

        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
    }

    @Test
    void aCheckDuringWhichTheRunAdvancesIsDiscarded() {
        probe.found = List.of(SUDDEN);
        probe.meanwhile = () -> rig.pollOnce();
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);
        probe.meanwhile = () -> {};

        assertThat(inTransaction(() -> rig.store.findUnreportedDrift(rig.run))).isEmpty();
    }

    @Test
    void anUnreachableOrSlowClusterCountsAsUnchanged() {
        detector.checkRun(rig.run);
        probe.found = List.of(SUDDEN);
        probe.meanwhile = () -> {
            throw new IllegalStateException("No node answers");
        };
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);
        probe.meanwhile = () -> rig.clock.advance(settings.longest().plusSeconds(1));
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);

        assertThat(inTransaction(() -> rig.store.findUnreportedDrift(rig.run))).isEmpty();
    }

    @Test
    void twoInstancesReportTheSameChangeOnce() {
        probe.found = List.of(SUDDEN);
        DriftLedger.WatchedRun asSeenByTheOther =
                inTransaction(() -> changes.findWatchedRun(rig.run)).orElseThrow();
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);
        rig.pollOnce();
        rig.sendCommand(runs -> runs.retry(rig.run, ANN));

        changes.recordResult(asSeenByTheOther, probe.found, Optional.empty(), rig.clock.instant());
        changes.recordResult(asSeenByTheOther, probe.found, Optional.empty(), rig.clock.instant());
        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
        assertThat(rig.findAuditEntries("cluster.changed")).hasSize(1);
    }

    @Test
    void oneInstanceClaimsACheckWhenItIsDueOrTheStepHasChanged() {
        Instant later = rig.clock.instant().plus(Duration.ofHours(1));

        assertThat(taken(later)).contains(rig.run);
        assertThat(taken(later)).as("another instance, or a round too early").doesNotContain(rig.run);
        rig.pollOnce();
        assertThat(taken(later.plus(settings.again()))).as("the next step").contains(rig.run);
        assertThat(taken(later.plus(settings.again().multipliedBy(2)))).doesNotContain(rig.run);
        assertThat(taken(later.plus(settings.again()).plus(settings.every()))).contains(rig.run);
    }

    @Test
    void aPausedRunIsClaimedForItsObservationAndAgainWhenItResumes() {
        Instant later = rig.clock.instant().plus(Duration.ofHours(1));
        rig.sendCommand(runs -> runs.pause(rig.run, ANN));
        rig.pollOnce();

        assertThat(taken(later)).contains(rig.run);
        assertThat(taken(later.plus(settings.again()))).doesNotContain(rig.run);
        rig.sendCommand(runs -> runs.resume(rig.run, ANN));
        assertThat(taken(later.plus(settings.again()))).contains(rig.run);
    }

    @Test
    void aRunWhoseClusterDoesNotExistIsNotCheckedAgain() {
        probe.knowsSuchPlans = false;
        detector.checkRun(rig.run);

        assertThat(probe.checks).isZero();
        assertThat(taken(rig.clock.instant().plus(Duration.ofDays(365)))).doesNotContain(rig.run);
    }

    private void provokeReport(Difference difference) {
        probe.found = List.of(difference);
        detector.checkRun(rig.run);
        detector.checkRun(rig.run);
        rig.pollOnce();
        assertThat(rig.state()).isInstanceOf(RunState.NeedsAttention.class);
    }

    private List<RunId> taken(Instant now) {
        return changes.claimDueRuns(1_000, now);
    }

    private static ChangePlan plan(ClusterName cluster) {
        return RunRig.plan(
                cluster,
                List.of(
                        RunRig.step("first", new Gate("first"), Undo.by(new Gate("undo first"), "Asks.")),
                        RunRig.step("upgrade", new UpgradeQuorum(), Undo.none("It stays.")),
                        RunRig.step("last", new Gate("last"), Undo.none("Too late."))));
    }

    /** Reports the differences that the test sets. */
    private static final class FakeChangeProbe implements DriftProbe {

        private List<Difference> found = new ArrayList<>();
        private Runnable meanwhile = () -> {};
        private boolean knowsSuchPlans = true;
        private int checks;

        @Override
        public boolean supportsPlan(ChangePlan plan) {
            return knowsSuchPlans;
        }

        @Override
        public List<Difference> findDrift(Cluster cluster, Position position) {
            checks++;
            meanwhile.run();
            return found;
        }
    }

    /** Imitates the container's proxy around the real bean. */
    private final class ChangesInTransactions extends DriftLedger {

        ChangesInTransactions() {
            super(rig.store, table, rig.plans, rig.triggers, settings);
        }

        @Override
        List<RunId> claimDueRuns(int most, Instant now) {
            return inTransaction(() -> super.claimDueRuns(most, now));
        }

        @Override
        Optional<WatchedRun> findWatchedRun(RunId id) {
            return inTransaction(() -> super.findWatchedRun(id));
        }

        @Override
        List<Difference> filterUnaccepted(RunId id, List<Difference> found) {
            return inTransaction(() -> super.filterUnaccepted(id, found));
        }

        @Override
        void disableChecks(RunId id) {
            QuarkusTransaction.requiringNew().run(() -> super.disableChecks(id));
        }

        @Override
        void recordResult(WatchedRun watched, List<Difference> found, Optional<Difference> amendable, Instant now) {
            QuarkusTransaction.requiringNew().run(() -> super.recordResult(watched, found, amendable, now));
        }
    }
}
