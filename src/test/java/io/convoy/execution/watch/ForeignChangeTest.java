package io.convoy.execution.watch;

import static io.convoy.execution.run.RunRig.ANN;
import static io.convoy.execution.run.RunRig.inTransaction;
import static io.convoy.execution.run.RunRig.waitingOutcome;
import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import io.convoy.PostgresForTests;
import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.DriftProbe;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunRig;
import io.convoy.execution.run.RunState;
import io.convoy.execution.store.DriftStore;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.GeneralStep.Gate;
import io.convoy.plan.model.KafkaStep.UpgradeQuorum;
import io.convoy.plan.model.Undo;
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

/** From the look that sees somebody else's change to the word of whoever accepts it; over a real PostgreSQL. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ForeignChangeTest {

    private static final Difference SUDDEN = new Difference("keyspace sudden", "new", "none of this name");
    private static final Difference STRANGER = new Difference("node 10.9.9.9", "new in dc_old r1", "no such node");

    private final RunRig.Factory parts;
    private final DriftStore table;
    private final DriftCheckSettings settings;
    private final FakeChangeProbe probe = new FakeChangeProbe();

    private RunRig rig;
    private DriftLedger changes;
    private DriftDetector look;

    ForeignChangeTest(RunRig.Factory parts, DriftStore table, DriftCheckSettings settings) {
        this.parts = parts;
        this.table = table;
        this.settings = settings;
    }

    @BeforeEach
    void begin() {
        rig = parts.startRun(ForeignChangeTest::plan);
        changes = new ChangesInTransactions();
        look = new DriftDetector(List.of(probe), changes, rig.inventory, settings, rig.clock);
        taken(rig.clock.instant());
    }

    @AfterEach
    void end() {
        rig.endAndCheckHistory();
    }

    @Test
    void aChangeIsToldAtTheNextSafePointWithWhatToDo() {
        probe.found = List.of(SUDDEN, STRANGER);
        look.checkRun(rig.run);
        look.checkRun(rig.run);

        rig.pollUntilIdle();

        assertThat(rig.scripts.calls()).isEmpty();
        assertThat(rig.state()).isInstanceOfSatisfying(RunState.NeedsAttention.class, stands -> assertThat(
                        stands.reason())
                .isEqualTo("The cluster was changed outside this run: keyspace sudden is new, expected none of this"
                        + " name; node 10.9.9.9 is new in dc_old r1, expected no such node. Change it back and"
                        + " retry, retry to continue with the cluster as it is now, or roll back"));
        assertThat(rig.findAuditEntries("cluster.changed")).hasSize(1);
    }

    @Test
    void theApiShowsWhatWasToldAndWhetherItIsAccepted() {
        String changed = "/api/v1/runs/" + rig.run + "/changes";
        told(SUDDEN);
        get(changed)
                .then()
                .body("items.subject", equalTo(List.of(SUDDEN.subject())))
                .body("items[0].accepted", equalTo(false));

        rig.sendCommand(runs -> runs.retry(rig.run, ANN));

        get(changed).then().body("items.accepted", equalTo(List.of(true)));
    }

    @Test
    void whatOneLookAloneHasSeenIsNotBelieved() {
        probe.found = List.of(SUDDEN);
        look.checkRun(rig.run);
        probe.found = List.of();
        look.checkRun(rig.run);
        probe.found = List.of(SUDDEN);
        look.checkRun(rig.run);

        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
    }

    @Test
    void aStepThatCannotBeTakenBackIsToldOfAllThatNobodyHasAccepted() {
        probe.found = List.of(SUDDEN);
        assertThat(look.findUnacceptedDrift(rig.run)).as("at the first look").containsExactly(SUDDEN);

        told(SUDDEN);
        rig.sendCommand(runs -> runs.retry(rig.run, ANN));
        probe.found = List.of(SUDDEN, STRANGER);

        assertThat(look.findUnacceptedDrift(rig.run)).containsExactly(STRANGER);
    }

    @Test
    void whoeverRetriesAcceptsItWhichIsOnRecordAndItIsNotToldAgain() {
        told(SUDDEN);

        rig.sendCommand(runs -> runs.retry(rig.run, ANN));
        look.checkRun(rig.run);
        look.checkRun(rig.run);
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
    void anotherChangeThanTheAcceptedOneIsToldByItself() {
        told(SUDDEN);
        rig.sendCommand(runs -> runs.retry(rig.run, ANN));
        probe.found = List.of(SUDDEN, STRANGER);
        look.checkRun(rig.run);
        look.checkRun(rig.run);

        rig.pollOnce();

        assertThat(rig.state().reason()).contains("10.9.9.9").doesNotContain("sudden");
    }

    @Test
    void whoeverPausesAndResumesOrRollsBackHasReadItToo() {
        told(SUDDEN);
        rig.sendCommand(runs -> runs.pause(rig.run, ANN));
        rig.sendCommand(runs -> runs.resume(rig.run, ANN));
        look.checkRun(rig.run);
        look.checkRun(rig.run);
        rig.pollOnce();
        assertThat(rig.state()).isInstanceOf(RunState.Running.class);

        probe.found = List.of(SUDDEN, STRANGER);
        look.checkRun(rig.run);
        look.checkRun(rig.run);
        rig.pollOnce();
        rig.sendCommand(runs -> runs.rollBack(rig.run, ANN));
        look.checkRun(rig.run);
        look.checkRun(rig.run);
        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.RolledBack.class);
        assertThat(rig.findAuditEntries("cluster.change-accepted")).hasSize(2);
    }

    @Test
    void aRunThatWasPausedBeforeAnybodyWasToldIsToldWhenItIsResumed() {
        probe.found = List.of(SUDDEN);
        look.checkRun(rig.run);
        look.checkRun(rig.run);
        rig.sendCommand(runs -> runs.pause(rig.run, ANN));
        rig.pollOnce();
        assertThat(rig.state()).isInstanceOf(RunState.Paused.class);

        rig.sendCommand(runs -> runs.resume(rig.run, ANN));
        rig.pollOnce();

        assertThat(rig.state()).isInstanceOf(RunState.NeedsAttention.class);
        assertThat(rig.findAuditEntries("cluster.change-accepted")).isEmpty();
    }

    @Test
    void aStepThatCannotBeLeftIsFinishedFirst() {
        changeInTheMidstOfAStepThatCannotBeLeft();

        rig.pollOnce();
        assertThat(rig.state()).isInstanceOf(RunState.Waiting.class);
        rig.pollUntilIdle();

        assertThat(rig.scripts.calls()).endsWith("upgrade-quorum");
        assertThat(rig.state())
                .isInstanceOfSatisfying(RunState.NeedsAttention.class, stands -> assertThat(stands.step())
                        .isEqualTo(2));
    }

    private void changeInTheMidstOfAStepThatCannotBeLeft() {
        rig.scripts.scriptOutcomes("upgrade-quorum", waitingOutcome(), waitingOutcome());
        rig.pollOnce();
        rig.pollOnce();
        probe.found = List.of(SUDDEN);
        look.checkRun(rig.run);
        look.checkRun(rig.run);
    }

    @Test
    void whatIsChangedBackBeforeTheSafePointIsNotTold() {
        changeInTheMidstOfAStepThatCannotBeLeft();
        probe.found = List.of();
        look.checkRun(rig.run);

        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
    }

    @Test
    void aLookDuringWhichTheRunGoesOnSaysNothing() {
        probe.found = List.of(SUDDEN);
        probe.meanwhile = () -> rig.pollOnce();
        look.checkRun(rig.run);
        look.checkRun(rig.run);
        probe.meanwhile = () -> {};

        assertThat(inTransaction(() -> rig.store.findUnreportedDrift(rig.run))).isEmpty();
    }

    @Test
    void aClusterThatCannotBeSeenOrAnswersTooLateIsNotChanged() {
        look.checkRun(rig.run);
        probe.found = List.of(SUDDEN);
        probe.meanwhile = () -> {
            throw new IllegalStateException("No node answers");
        };
        look.checkRun(rig.run);
        look.checkRun(rig.run);
        probe.meanwhile = () -> rig.clock.advance(settings.longest().plusSeconds(1));
        look.checkRun(rig.run);
        look.checkRun(rig.run);

        assertThat(inTransaction(() -> rig.store.findUnreportedDrift(rig.run))).isEmpty();
    }

    @Test
    void twoInstancesThatSeeTheSameTellItOnce() {
        probe.found = List.of(SUDDEN);
        DriftLedger.WatchedRun asSeenByTheOther =
                inTransaction(() -> changes.findWatchedRun(rig.run)).orElseThrow();
        look.checkRun(rig.run);
        look.checkRun(rig.run);
        rig.pollOnce();
        rig.sendCommand(runs -> runs.retry(rig.run, ANN));

        changes.recordResult(asSeenByTheOther, probe.found, rig.clock.instant());
        changes.recordResult(asSeenByTheOther, probe.found, rig.clock.instant());
        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
        assertThat(rig.findAuditEntries("cluster.changed")).hasSize(1);
    }

    @Test
    void aClusterIsTakenForALookByOneInstanceAndWhenItIsTimeOrTheStepIsAnother() {
        Instant later = rig.clock.instant().plus(Duration.ofHours(1));

        assertThat(taken(later)).contains(rig.run);
        assertThat(taken(later)).as("another instance, or a round too early").doesNotContain(rig.run);
        rig.pollOnce();
        assertThat(taken(later.plus(settings.again()))).as("the next step").contains(rig.run);
        assertThat(taken(later.plus(settings.again().multipliedBy(2)))).doesNotContain(rig.run);
        assertThat(taken(later.plus(settings.again()).plus(settings.every()))).contains(rig.run);
    }

    @Test
    void aRunWhoseClusterDoesNotExistIsNotLookedAtAgain() {
        probe.knowsSuchPlans = false;
        look.checkRun(rig.run);

        assertThat(probe.looks).isZero();
        assertThat(taken(rig.clock.instant().plus(Duration.ofDays(365)))).doesNotContain(rig.run);
    }

    private void told(Difference difference) {
        probe.found = List.of(difference);
        look.checkRun(rig.run);
        look.checkRun(rig.run);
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

    /** Sees what the test says. */
    private static final class FakeChangeProbe implements DriftProbe {

        private List<Difference> found = new ArrayList<>();
        private Runnable meanwhile = () -> {};
        private boolean knowsSuchPlans = true;
        private int looks;

        @Override
        public boolean supportsPlan(ChangePlan plan) {
            return knowsSuchPlans;
        }

        @Override
        public List<Difference> findDrift(Cluster cluster, Position position) {
            looks++;
            meanwhile.run();
            return found;
        }
    }

    /** What the container's proxy does for the real one. */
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
        void recordResult(WatchedRun watched, List<Difference> found, Instant now) {
            QuarkusTransaction.requiringNew().run(() -> super.recordResult(watched, found, now));
        }
    }
}
