package io.convoy.migration.execution.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.condition.ScheduleCode;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRequest;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.Undo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClaimDecisionTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final ClusterName ORDERS = new ClusterName("orders");
    private static final Actor ANN = new Actor("ann");
    private static final Optional<RunRequest> NOTHING = Optional.empty();
    private static final Optional<RunRequest> PAUSE = Optional.of(new RunRequest(RunRequest.Kind.PAUSE, ANN));
    private static final Optional<RunRequest> ROLL_BACK = Optional.of(new RunRequest(RunRequest.Kind.ROLL_BACK, ANN));
    private static final List<Difference> CHANGES = List.of(new Difference("keyspace ads", "there", "absent"));
    private static final Optional<String> HELD = Optional.of("Held by ben");

    private static final int GATE = 0;
    private static final int DECOMMISSION = 1;
    private static final int NO_RETURN = 2;
    private static final int LAST = 3;
    private static final ChangePlan PLAN = new ChangePlan(
            "demo",
            ORDERS,
            "test",
            "",
            List.of(),
            List.of(),
            List.of(
                    planned("010-gate", new Gate("Go on?"), Undo.by(new Gate("Go back?"), "Asks.")),
                    planned("020-leave", new DecommissionNode("10.0.0.1", "old", false), Undo.none("It is gone.")),
                    planned("030-point", new PointOfNoReturn("No way back."), Undo.none("It is one.")),
                    planned("040-last", new Gate("Well?"), Undo.none("Too late."))));

    private static final Run WAITING_RUN = new Run(
            RunId.random(),
            PLAN.cluster(),
            "pilot",
            1,
            Digest.of("plan"),
            new RunState.Waiting(GATE, Direction.FORWARD, NOON.plusSeconds(5), "works"),
            7,
            NOON,
            NOON,
            new Actor("ada"));

    @Test
    void theTimeInWhichConvoyWasDownCountsNeitherAgainstTheLimitNorAsAStall() {
        ClaimContext seen = prospect(GATE, Direction.FORWARD, true, List.of(), Optional.empty());
        Instant start = seen.previousAttempts().get(0).startedAt();

        Attempt attempt = seen.currentOrNextAttempt(WAITING_RUN, 8, NOON.plusSeconds(5 + 2_400));

        assertThat(attempt.setbacks().timeLimitStart(start)).isEqualTo(start.plusSeconds(2_400));
        assertThat(attempt.movedAt()).isEqualTo(start.plusSeconds(2_400));
    }

    @Test
    void theHandlerIsCalledWhenNothingBlocksTheStep() {
        ClaimDecision claim = decide(new RunState.Pending(), NOTHING, fresh(GATE));

        assertThat(claim).isInstanceOfSatisfying(ClaimDecision.CallHandler.class, call -> {
            assertThat(call.context().isFirstAttemptOfRun()).isTrue();
            assertThat(call.context().currentOrNextAttempt(WAITING_RUN, 7, NOON))
                    .isEqualTo(Attempt.begin(PLAN.steps().get(GATE).id(), Direction.FORWARD, 1, 7, NOON));
        });
    }

    @Test
    void aRunningAttemptIsContinued() {
        ClaimContext seen = prospect(GATE, Direction.FORWARD, true, List.of(), Optional.empty());

        assertThat(seen.isFirstAttemptOfRun()).isFalse();
        assertThat(seen.currentOrNextAttempt(WAITING_RUN, 5, NOON.plusSeconds(9)))
                .isEqualTo(seen.previousAttempts().get(0).withEpoch(5));
        assertThat(seen.currentOrNextAttempt(WAITING_RUN, 70, NOON.plusSeconds(9)))
                .as("other writes to the run do not restart the time limit")
                .isEqualTo(seen.previousAttempts().get(0).withEpoch(70));
    }

    @Test
    void aHoldKeepsTheRunInPlaceAndIsCheckedAgainSoon() {
        ClaimContext held = prospect(GATE, Direction.FORWARD, false, List.of(), HELD);

        assertThat(decide(new RunState.Running(GATE), NOTHING, held))
                .isEqualTo(new ClaimDecision.Withhold(
                        new RunState.Waiting(GATE, Direction.FORWARD, NOON.plusSeconds(1), "Held by ben"),
                        List.of(ScheduleCode.HELD.toCondition("Held by ben"))));
    }

    @Test
    void anOperatorsRequestIsAppliedUnderAHoldToo() {
        ClaimContext held = prospect(GATE, Direction.FORWARD, false, CHANGES, HELD);

        assertThat(decide(new RunState.Running(GATE), PAUSE, held))
                .isEqualTo(new ClaimDecision.ChangeState(
                        new RunState.Paused(GATE, Direction.FORWARD, "Paused by ann"), ANN));
        assertThat(decide(new RunState.Running(GATE), ROLL_BACK, held))
                .isEqualTo(new ClaimDecision.ChangeState(new RunState.RollingBack(GATE), ANN));
    }

    @Test
    void afterThePointOfNoReturnARollbackIsRefusedAndTheRunContinues() {
        assertThat(decide(new RunState.Running(NO_RETURN), ROLL_BACK, fresh(NO_RETURN)))
                .isInstanceOf(ClaimDecision.ChangeState.class);
        assertThat(decide(new RunState.Running(LAST), ROLL_BACK, fresh(LAST)))
                .isEqualTo(new ClaimDecision.RejectRequest(ANN, "The point of no return has been passed"));
    }

    @Test
    void driftIsReportedBeforeTheNextStepAndNotDuringOne() {
        ClaimContext before = prospect(DECOMMISSION, Direction.FORWARD, false, CHANGES, HELD);
        ClaimContext within = prospect(DECOMMISSION, Direction.FORWARD, true, CHANGES, Optional.empty());

        assertThat(decide(new RunState.Running(DECOMMISSION), NOTHING, before))
                .isInstanceOfSatisfying(ClaimDecision.ReportDrift.class, told -> {
                    assertThat(told.drift()).isEqualTo(CHANGES);
                    assertThat(told.nextState()).isInstanceOf(RunState.NeedsAttention.class);
                    assertThat(told.nextState().reason()).contains("keyspace ads is there");
                });
        assertThat(decide(new RunState.Running(DECOMMISSION), NOTHING, within))
                .isInstanceOf(ClaimDecision.CallHandler.class);
    }

    @Test
    void aRollbackSkipsAStepWithoutAnUndo() {
        RunState back = new RunState.RollingBack(DECOMMISSION);
        ClaimContext cannotBeUndone = prospect(DECOMMISSION, Direction.BACK, false, List.of(), Optional.empty());
        ClaimContext neverBegun = leftNoTraces(prospect(GATE, Direction.BACK, false, List.of(), Optional.empty()));
        ClaimContext begun = prospect(GATE, Direction.BACK, false, List.of(), Optional.empty());

        assertThat(decide(back, NOTHING, cannotBeUndone))
                .isEqualTo(new ClaimDecision.ChangeState(new RunState.RollingBack(GATE), Actor.CONVOY));
        assertThat(decide(new RunState.RollingBack(GATE), NOTHING, neverBegun))
                .isEqualTo(new ClaimDecision.ChangeState(new RunState.RolledBack(), Actor.CONVOY));
        assertThat(decide(new RunState.RollingBack(GATE), NOTHING, begun))
                .isInstanceOf(ClaimDecision.CallHandler.class);
    }

    @Test
    void aRunWithAnUnreadablePlanDoesNotAdvanceButCanBePaused() {
        assertThat(decide(new RunState.Running(GATE), NOTHING, Optional.empty()))
                .isInstanceOfSatisfying(
                        ClaimDecision.Withhold.class,
                        held -> assertThat(held.nextState().reason()).contains("cannot be read any more"));
        assertThat(decide(new RunState.Running(GATE), PAUSE, Optional.empty()))
                .isInstanceOf(ClaimDecision.ChangeState.class);
        assertThat(decide(new RunState.Running(GATE), ROLL_BACK, Optional.empty()))
                .isInstanceOf(ClaimDecision.RejectRequest.class);
    }

    @Test
    void aRunThatIsNotInADrivenStateIsIdle() {
        RunState paused = new RunState.Paused(GATE, Direction.FORWARD, "Paused by ann");

        assertThat(decide(paused, NOTHING, Optional.empty())).isEqualTo(new ClaimDecision.Suspend());
        assertThat(decide(new RunState.Succeeded(), PAUSE, Optional.empty())).isEqualTo(new ClaimDecision.Suspend());
    }

    private static ClaimDecision decide(RunState state, Optional<RunRequest> request, ClaimContext prospect) {
        return decide(state, request, Optional.of(prospect));
    }

    private static ClaimDecision decide(RunState state, Optional<RunRequest> request, Optional<ClaimContext> prospect) {
        Run run = new Run(RunId.random(), ORDERS, "pilot", 1, Digest.of("plan"), state, 7, NOON, NOON, ANN);
        return ClaimDecision.decide(run, request, prospect, NOON);
    }

    private static ClaimContext fresh(int step) {
        return prospect(step, Direction.FORWARD, false, List.of(), Optional.empty());
    }

    private static ClaimContext prospect(
            int step, Direction direction, boolean begun, List<Difference> changes, Optional<String> withheld) {
        PlannedStep planned = PLAN.steps().get(step);
        List<Attempt> earlier = begun ? List.of(Attempt.begin(planned.id(), direction, 1, 3, NOON)) : List.of();
        UpcomingStep upcomingStep =
                new UpcomingStep(planned, direction, begun, Duration.ofMinutes(1), Optional.empty(), false);
        return new ClaimContext(
                PLAN,
                upcomingStep,
                earlier,
                direction == Direction.BACK,
                changes,
                withheld
                        .map(reason ->
                                new Interruption(InterruptionCause.SCHEDULE, ScheduleCode.HELD.toCondition(reason)))
                        .stream()
                        .toList(),
                upcomingStep.workInFlight(),
                false);
    }

    private static ClaimContext leftNoTraces(ClaimContext seen) {
        return new ClaimContext(
                seen.plan(),
                seen.upcomingStep(),
                seen.previousAttempts(),
                false,
                seen.unreportedDrift(),
                seen.interruptions(),
                seen.workInFlight(),
                false);
    }

    private static PlannedStep planned(String id, Step apply, Undo undo) {
        return new PlannedStep(
                new StepId(id), "phase", id, apply, undo, "To know.", Duration.ofMinutes(1), Duration.ofHours(1));
    }
}
