package io.convoy.migration.execution.runner;

import static io.convoy.migration.execution.run.RunRig.ANN;
import static io.convoy.migration.execution.run.RunRig.inTransaction;
import static io.convoy.migration.execution.run.RunRig.waitingOutcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.convoy.PostgresForTests;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RequiresOperatorAction;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StaleEpochException;
import io.convoy.migration.execution.store.RunLog;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.Undo;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the runner over a real PostgreSQL, with scripted handlers and a test clock, without waiting. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class RunnerTest {

    private final RunRig.Factory parts;
    private final RunLog runLog;
    private RunRig rig;

    RunnerTest(RunRig.Factory parts, RunLog runLog) {
        this.runLog = runLog;
        this.parts = parts;
    }

    @BeforeEach
    void begin() {
        rig = parts.startRun(RunnerTest::plan);
    }

    @AfterEach
    void end() {
        rig.endAndCheckHistory();
    }

    @Test
    void everyStepRunsOnceInOrderAndTheRunSucceeds() {
        rig.pollUntilIdle();

        assertThat(rig.scripts.calls()).containsExactly("first", "second", "point-of-no-return", "last");
        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
        assertThat(rig.triggers.next).isEmpty();
    }

    @Test
    void aWaitingStepIsPolledAtTheRequestedTimeWithItsMemory() {
        Duration soon = Duration.ofMinutes(3);
        rig.scripts.rememberOnNextCall("first", "job 7");
        rig.scripts.scriptOutcomes("first", Outcome.waiting("41 of 96 ranges", soon));

        rig.pollOnce();

        assertThat(rig.state()).isInstanceOfSatisfying(RunState.Waiting.class, waiting -> {
            assertThat(waiting.reason()).isEqualTo("41 of 96 ranges");
            assertThat(waiting.until()).isCloseTo(rig.triggers.next.orElseThrow(), within(1, ChronoUnit.MILLIS));
        });
        rig.pollOnce();
        assertThat(rig.scripts.lastMemory()).hasValue(new ScriptedHandlers.Note("job 7"));
        assertThat(rig.scripts.lastContext().attempt()).isEqualTo(1);
    }

    @Test
    void stepMemoryOutlivesFailedAttemptsAndEndsWithTheStep() {
        rig.scripts.rememberOnNextCall("first", "41 ranges");
        rig.scripts.scriptOutcomes("first", Outcome.retry("the node is down"));
        rig.pollOnce();

        rig.pollOnce();

        assertThat(rig.scripts.lastContext().attempt()).isEqualTo(2);
        assertThat(rig.scripts.lastMemory()).hasValue(new ScriptedHandlers.Note("41 ranges"));
        assertThat(rig.readMemory("first")).isEmpty();
    }

    @Test
    void unreadableMemoryStopsTheStepAndARetryRestartsIt() {
        rig.storeMemory("first", "{\"job\": 7}");

        rig.pollOnce();

        assertThat(rig.scripts.calls()).isEmpty();
        assertThat(rig.state())
                .isInstanceOfSatisfying(RunState.NeedsAttention.class, stands -> assertThat(stands.reason())
                        .contains("stored progress of this step could not be read", "Retry"));
        rig.sendCommand(runs -> runs.retry(rig.run, ANN));
        rig.pollUntilIdle();
        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
    }

    @Test
    void aFailureIsRetriedUntilTheRunNeedsAttention() {
        Outcome failure = Outcome.retry("the node is down");
        rig.scripts.scriptOutcomes("first", failure, failure, failure, failure, failure);

        rig.pollUntilIdle();

        assertThat(rig.scripts.calls())
                .hasSize(rig.policies.retryPolicy().maxAttempts())
                .containsOnly("first");
        assertThat(rig.state())
                .isInstanceOfSatisfying(RunState.NeedsAttention.class, stands -> assertThat(stands.reason())
                        .isEqualTo("the node is down"));
        rig.sendCommand(runs -> runs.retry(rig.run, ANN));
        rig.pollUntilIdle();
        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
    }

    @Test
    void aStepThatNeedsAnOperatorIsBlockedWithoutAFailedAttemptAndResumesAutomatically() {
        rig.scripts.throwOnNextCall("first", new AuthenticationFailure());

        rig.pollOnce();

        assertThat(rig.state()).isInstanceOfSatisfying(RunState.Waiting.class, waiting -> assertThat(waiting.reason())
                .isEqualTo("access.credentials (env:ORDERS) is refused"));
        assertThat(rig.listAttempts("first", Direction.FORWARD))
                .singleElement()
                .extracting(Attempt::result)
                .isEqualTo(Optional.empty());
        rig.pollUntilIdle();
        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
    }

    @Test
    void aFailureOfConvoysDatabaseIsNotAFailedAttempt() {
        SQLException full = new SQLException("could not extend file: No space left on device", "53100");
        rig.scripts.throwOnNextCall("first", new PersistenceException(full));

        assertThatThrownBy(() -> rig.pollOnce()).hasRootCause(full);
        assertThat(rig.listAttempts("first", Direction.FORWARD)).hasSize(1).allMatch(Attempt::isOpen);
        rig.pollOnce();

        assertThat(rig.listAttempts("first", Direction.FORWARD))
                .extracting(Attempt::result)
                .containsExactly(done());
    }

    @Test
    void aFailedPollIsRepeatedInTheSameAttempt() {
        rig.scripts.throwOnNextCall("first", new IllegalStateException("no node answers"));

        rig.pollOnce();

        assertThat(rig.state().reason()).isEqualTo("IllegalStateException: no node answers; next try in 5 s");
        rig.pollUntilIdle();
        assertThat(rig.listAttempts("first", Direction.FORWARD))
                .extracting(Attempt::result)
                .containsExactly(done());
    }

    private static final class AuthenticationFailure extends RuntimeException implements RequiresOperatorAction {

        AuthenticationFailure() {
            super("access.credentials (env:ORDERS) is refused");
        }
    }

    @Test
    void anOverdueStepIsReportedAndARetryGivesItANewLimit() {
        rig.scripts.scriptOutcomes("first", waitForTheWholeLimit(), waitingOutcome(), waitingOutcome());
        rig.pollOnce();

        rig.clock.advance(RunRig.STEP_TIMEOUT.plusSeconds(1));
        rig.pollOnce();
        assertThat(rig.state()).isInstanceOfSatisfying(RunState.Waiting.class, waiting -> assertThat(waiting.reason())
                .contains("its limit is"));

        rig.sendCommand(runs -> runs.retry(rig.run, ANN));
        rig.pollOnce();
        assertThat(rig.state().reason()).isEqualTo("under way");
    }

    @Test
    void theTimeInWhichConvoyWasDownDoesNotUseUpTheTimeLimit() {
        rig.scripts.scriptOutcomes("first", waitingOutcome(), waitingOutcome());
        rig.pollOnce();

        rig.clock.advance(RunRig.STEP_TIMEOUT.multipliedBy(3));
        rig.pollOnce();

        assertThat(rig.state().reason()).isEqualTo("under way");
    }

    private static Outcome waitForTheWholeLimit() {
        return Outcome.waiting("under way", RunRig.STEP_TIMEOUT);
    }

    @Test
    void aPauseDoesNotUseUpTheTimeLimit() {
        rig.scripts.scriptOutcomes("first", waitingOutcome(), waitForTheWholeLimit(), waitingOutcome());
        rig.pollOnce();
        rig.sendCommand(runs -> runs.pause(rig.run, ANN));
        rig.pollOnce();
        rig.clock.advance(RunRig.STEP_TIMEOUT.plusSeconds(1));
        rig.sendCommand(runs -> runs.resume(rig.run, ANN));

        rig.pollOnce();
        assertThat(rig.state().reason()).isEqualTo("under way");

        rig.clock.advance(RunRig.STEP_TIMEOUT.plusSeconds(1));
        rig.pollOnce();
        assertThat(rig.state().reason()).contains("its limit is");
    }

    @Test
    void theAttemptContinuesWhenAWorkerDiesAfterRecordingItsIntent() {
        ClaimedStep abandoned =
                rig.ledger.claim(rig.runLease(), rig.clock.instant()).orElseThrow();

        rig.pollOnce();

        assertThat(abandoned.attempt().number()).isEqualTo(1);
        assertThat(rig.scripts.lastContext().attempt()).isEqualTo(1);
        assertThat(rig.listAttempts("first", Direction.FORWARD)).hasSize(1);
    }

    @Test
    void theEndOfAStepIsKeptInTheRunLog() {
        rig.pollOnce();

        runLog.assignPositions();
        assertThat(runLog.listEntries(0, Integer.MAX_VALUE))
                .map(RunLog.Entry::line)
                .filteredOn(line -> line.run().equals(rig.run))
                .singleElement()
                .matches(line -> line.message().contains(" done: "));
    }

    @Test
    void aWorkerThatWasSuspendedDuringATakeoverWritesNothing() {
        ClaimedStep asleep =
                rig.ledger.claim(rig.runLease(), rig.clock.instant()).orElseThrow();
        rig.pollOnce();
        RunState before = rig.state();

        assertThatThrownBy(() -> rig.ledger.settle(asleep, Outcome.giveUp("late"), rig.clock.instant()))
                .isInstanceOf(StaleEpochException.class);

        assertThat(rig.state()).isEqualTo(before);
        assertThat(rig.listAttempts("first", Direction.FORWARD))
                .extracting(Attempt::result)
                .containsExactly(done());
    }

    @Test
    void aRollbackUndoesOnlyTheStartedStepsInReverseOrder() {
        rig.scripts.scriptOutcomes("second", waitingOutcome());
        rig.pollOnce();
        rig.pollOnce();

        rig.sendCommand(runs -> runs.rollBack(rig.run, ANN));
        rig.pollUntilIdle();

        assertThat(rig.scripts.calls()).containsExactly("first", "second", "undo second", "undo first");
        assertThat(rig.state()).isInstanceOf(RunState.RolledBack.class);
    }

    @Test
    void afterThePointOfNoReturnARollbackIsRefused() {
        rig.scripts.scriptOutcomes("last", waitingOutcome());
        rig.pollOnce();
        rig.pollOnce();
        rig.pollOnce();
        rig.pollOnce();

        assertThatThrownBy(() -> rig.sendCommand(runs -> runs.rollBack(rig.run, ANN)))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("point of no return");
    }

    @Test
    void anUndoDoesNotReuseTheAnswerOfTheForwardStep() {
        rig.scripts.scriptOutcomes("second", waitingOutcome());
        rig.sendCommand(runs -> runs.confirmStep(rig.run, new StepId("first"), "yes, go", ANN));
        rig.pollOnce();
        assertThat(rig.scripts.lastContext().confirmation()).hasValue("yes, go (ann)");
        rig.pollOnce();
        rig.scripts.scriptOutcomes("undo first", waitingOutcome());
        rig.sendCommand(runs -> runs.rollBack(rig.run, ANN));
        rig.pollOnce();
        rig.pollOnce();
        rig.pollOnce();

        assertThat(rig.scripts.calls()).endsWith("undo first");
        assertThat(rig.scripts.lastContext().confirmation()).isEmpty();
        rig.sendCommand(runs -> runs.confirmStep(rig.run, new StepId("first"), "yes, back", ANN));
        rig.pollOnce();
        assertThat(rig.scripts.lastContext().confirmation()).hasValue("yes, back (ann)");
    }

    @Test
    void aStepWithoutAQuestionCannotBeConfirmed() {
        rig.sendCommand(runs -> runs.rollBack(rig.run, ANN));
        rig.pollOnce();

        assertThatThrownBy(() -> rig.sendCommand(runs -> runs.confirmStep(rig.run, new StepId("last"), "yes", ANN)))
                .isInstanceOf(Refusal.class);
    }

    @Test
    void aPausedRunDoesNothingUntilItIsResumed() {
        rig.sendCommand(runs -> runs.pause(rig.run, ANN));
        rig.pollUntilIdle();
        assertThat(rig.scripts.calls()).isEmpty();
        assertThat(rig.state()).isInstanceOf(RunState.Paused.class);

        rig.sendCommand(runs -> runs.resume(rig.run, ANN));
        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
    }

    @Test
    void aClusterIsInOneRunAtATime() {
        ClusterName cluster =
                inTransaction(() -> rig.runs.find(rig.run)).orElseThrow().cluster();

        assertThatThrownBy(() -> rig.sendCommand(runs -> runs.start(cluster, "other", 1, Digest.of("plan"), ANN)))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("already in run " + rig.run);
    }

    private static Optional<Attempt.Result> done() {
        return Optional.of(Attempt.Result.DONE);
    }

    private static ChangePlan plan(ClusterName cluster) {
        return RunRig.plan(
                cluster,
                List.of(
                        RunRig.step("first", new Gate("first"), Undo.by(new Gate("undo first"), "Asks.")),
                        RunRig.step("second", new Gate("second"), Undo.by(new Gate("undo second"), "Asks.")),
                        RunRig.step("point", new PointOfNoReturn("No way back."), Undo.none("It is one.")),
                        RunRig.step("last", new Gate("last"), Undo.none("Too late."))));
    }
}
