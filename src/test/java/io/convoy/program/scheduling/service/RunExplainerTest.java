package io.convoy.program.scheduling.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.FailureCounters;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.migration.execution.store.RunReport.StepStatus;
import io.convoy.migration.plan.document.SampleValues;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.SamplePlans;
import io.convoy.migration.plan.model.Undo;
import io.convoy.program.rules.admission.WithholdReason;
import io.convoy.program.scheduling.state.RunStatus;
import io.convoy.program.scheduling.today.ActionItem;
import io.convoy.program.scheduling.today.RunItems;
import io.convoy.reporting.notification.watch.RunWait;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunExplainerTest {

    private static final Instant NOW = Instant.parse("2027-01-30T22:00:00.123Z");
    private static final PlannedStep WORK = SamplePlans.step(
            "010-copy", new GeneralStep.Pretend("copying", Duration.ofMinutes(1)), Undo.none("It is nothing."));

    @Test
    void aWorkingRunIsMovingAndNotWithheld() {
        Explanation why = explained(
                new RunState.Waiting(0, Direction.FORWARD, NOW, "41 of 96 ranges"),
                WORK,
                StepStatus.UNDER_WAY,
                Optional.empty());

        assertThat(why.moving()).isTrue();
        assertThat(why.keptBy()).isEmpty();
        assertThat(why.reason()).isEqualTo("It is moving, at step 010-copy, Title: 41 of 96 ranges");
        assertThat(why.expectedRelease()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"80, true", "160, false"})
    void startingNodesAreMovingForTheirExpectedTime(int seconds, boolean isMoving) {
        PlannedStep start = SamplePlans.step(
                "010-start", SampleValues.of(GeneralStep.ProvisionNodes.class), Undo.none("They stay."));
        Attempt attempt = Attempt.begin(start.id(), Direction.FORWARD, 1, 0, NOW.minusSeconds(seconds));

        Explanation why = RunExplainer.explain(
                run(new RunState.Running(0)),
                Optional.of(new StepReport(start, StepStatus.UNDER_WAY, List.of(attempt))),
                Optional.empty(),
                List.of());

        assertThat(why.moving()).isEqualTo(isMoving);
    }

    @Test
    void aWithheldRunIsNotMoving() {
        Explanation why = explained(
                new RunState.Waiting(0, Direction.FORWARD, NOW, "closed"),
                WORK,
                StepStatus.PENDING,
                Optional.of(new WithholdReason.Closed(Duration.ZERO, Optional.of(NOW), false)));

        assertThat(why.moving()).isFalse();
        assertThat(why.keptBy()).contains("CLOSED");
        assertThat(why.expectedRelease()).contains(NOW);
    }

    @Test
    void aGateExplainsHowToAnswerIt() {
        Explanation why = explained(
                new RunState.Waiting(0, Direction.FORWARD, NOW, "Waits for an answer: Ready?"),
                SamplePlans.gate("020-gate", "Ready?"),
                StepStatus.UNDER_WAY,
                Optional.empty());

        assertThat(why.moving()).isFalse();
        assertThat(why.keptBy()).contains("ASKS");
        assertThat(why.reason()).contains("020-gate", "Ready?", "convoy answer orders");
        assertThat(why.text()).contains("020-gate", "Ready?").doesNotContain("convoy answer");
        assertThat(why.remedy()).get().asString().startsWith("convoy answer orders");
    }

    @Test
    void aRequestOfAnEarlierReleaseIsNeutralAndEndsWithItsAnswer() throws IOException {
        OperatorRequest stored = JsonMapper.builder()
                .findAndAddModules()
                .build()
                .readValue(
                        "{\"need\": \"CONFIRMATION\", \"instructions\": [\"Edit the seeds\"]}", OperatorRequest.class);
        Run run = run(RunState.inProgressAt(0, Direction.FORWARD));
        List<Attempt> attempts = List.of(Attempt.begin(WORK.id(), Direction.FORWARD, 1, 0, NOW)
                .withProgress(Progress.unmeasured("No seed stays").withRequest(stored), NOW));
        Function<Optional<Instant>, Explanation> explain = answeredAt -> RunExplainer.explain(
                run,
                Optional.of(new StepReport(WORK, StepStatus.UNDER_WAY, attempts, answeredAt)),
                Optional.empty(),
                List.of());

        assertThat(stored.describeTask(run.cluster()) + stored.describeQuestion())
                .doesNotContainIgnoringCase("delete");
        assertThat(explain.apply(Optional.empty()).reason()).contains(stored.describeQuestion());
        assertThat(explain.apply(Optional.of(NOW.plusSeconds(1))).keptBy()).isEmpty();
    }

    @Test
    void anAnswerDoesNotHideAnObjectionUntilTheNextPoll() {
        OperatorRequest request = OperatorRequest.ofCorrection(
                "Copy the topic", List.of(), List.of(StepObjection.loss("topic", "audit", "has no copy")));
        Attempt attempt = Attempt.begin(WORK.id(), Direction.FORWARD, 1, 0, NOW)
                .withProgress(Progress.unmeasured("The old copy is needed").withRequest(request), NOW);

        StepReport answered =
                new StepReport(WORK, StepStatus.UNDER_WAY, List.of(attempt), Optional.of(NOW.plusSeconds(1)));

        assertThat(answered.findRequest(RunState.inProgressAt(0, Direction.FORWARD)))
                .contains(request);
    }

    @Test
    void theExplanationAndTheNoticeUseTheStepsOwnWords() {
        OperatorRequest request = OperatorRequest.ofConfirmation("Edit the seeds", "Are they edited?", List.of());
        RunState state = RunState.inProgressAt(0, Direction.FORWARD);
        Attempt attempt = Attempt.begin(WORK.id(), Direction.FORWARD, 1, 0, NOW)
                .withProgress(Progress.unmeasured("None stays").withRequest(request), NOW);
        StepReport step = new StepReport(WORK, StepStatus.UNDER_WAY, List.of(attempt));

        assertThat(RunExplainer.explain(run(state), Optional.of(step), Optional.empty(), List.of())
                        .reason())
                .contains("Are they edited?");
        assertThat(RunWait.find(state, List.of(step)).orElseThrow().reason()).contains("Edit the seeds", "None stays");
    }

    @Test
    void aStoppedRunExplainsHowToContinue() {
        assertThat(standing(new RunState.Paused(0, Direction.FORWARD, "Paused by ann")))
                .isEqualTo("It is paused: Paused by ann; convoy resume orders continues it");
        assertThat(standing(new RunState.NeedsAttention(0, Direction.FORWARD, "The disk is full")))
                .contains("The disk is full", "convoy retry orders", "convoy rollback orders");
        assertThat(standing(new RunState.Succeeded())).isEqualTo("It has moved, at 2027-01-30 22:00:00Z");
    }

    @Test
    void aStepWithoutProgressIsNotMovingAndKeepsItsCauseDuringAPoll() {
        PlannedStep hints =
                SamplePlans.step("010-hints", new CassandraStep.DeliverHints("dc_old"), Undo.none("It only waits."));
        Instant earlier = NOW.minusSeconds(90);
        Attempt attempt = Attempt.begin(hints.id(), Direction.FORWARD, 1, 0, earlier)
                .withProgress(Progress.unmeasured("127.0.1.3 is down"), earlier);

        Explanation why = RunExplainer.explain(
                run(RunState.inProgressAt(0, Direction.FORWARD)),
                Optional.of(new StepReport(hints, StepStatus.UNDER_WAY, List.of(attempt))),
                Optional.empty(),
                List.of());

        assertThat(why.moving()).isFalse();
        assertThat(why.keptBy()).contains("NO_PROGRESS");
        assertThat(why.text()).contains("127.0.1.3 is down");
    }

    @Test
    void aYoungStepWithAFailedPollAndAStepThatHasJustEndedAreMoving() {
        PlannedStep hints =
                SamplePlans.step("010-hints", new CassandraStep.DeliverHints("dc_old"), Undo.none("It only waits."));
        Attempt young = Attempt.begin(hints.id(), Direction.FORWARD, 1, 0, NOW.minusSeconds(5))
                .withFailureCounters(FailureCounters.NONE.withFailedPoll(Instant.EPOCH));
        Attempt done = Attempt.begin(hints.id(), Direction.FORWARD, 1, 0, NOW.minusSeconds(90))
                .withResult(Attempt.Result.DONE, List.of(), NOW);

        assertThat(List.of(young, done)).allSatisfy(attempt -> assertThat(RunExplainer.explain(
                                run(new RunState.Running(0)),
                                Optional.of(new StepReport(hints, StepStatus.UNDER_WAY, List.of(attempt))),
                                Optional.empty(),
                                List.of())
                        .keptBy())
                .isEmpty());
    }

    @Test
    void theRemedyForANetworkFaultComesBeforeAnyOverride() {
        NetworkFault fault = new NetworkFault(NetworkFault.Kind.PORT_CLOSED, "Port 7000 is closed", "Open it", "");

        Explanation why = RunExplainer.explain(
                run(new RunState.NeedsAttention(0, Direction.FORWARD, "timed out")),
                Optional.empty(),
                Optional.empty(),
                List.of(fault));

        assertThat(why.keptBy()).contains("PORT_CLOSED");
        assertThat(why.reason()).containsSubsequence("Port 7000 is closed", "timed out", "Open it", "override");
    }

    @Test
    void theStartOfStoppedClientsComesBeforeTheRepairOfANode() {
        NetworkFault fault = new NetworkFault(NetworkFault.Kind.NODE_DOWN, "A node is down", "Start the machine", "");
        Run run = run(new RunState.Waiting(0, Direction.FORWARD, NOW, "Have the clients started?"))
                .withConditions(
                        RunConditions.Source.STEP,
                        List.of(RunCode.ANSWER_AWAITED.toCondition("asks").withConcern(Concern.CLIENTS)),
                        NOW);

        assertThat(RunExplainer.explain(run, Optional.empty(), Optional.empty(), List.of(fault))
                        .reason())
                .containsSubsequence(
                        "Have the clients started?", "A node is down", "the clients first", "Start the machine");
    }

    @Test
    void anApplicationInTroubleComesBeforeTheQuestionOfItsStep() {
        PlannedStep gate = SamplePlans.step("010-ask", new GeneralStep.Gate("Ready?"), Undo.none("It only asks."));
        Run run = run(new RunState.Running(0))
                .withConditions(
                        RunConditions.Source.STEP, List.of(KafkaCode.APPLICATION_STALLED.toCondition("mail")), NOW);

        Explanation why = RunExplainer.explain(
                run,
                Optional.of(new StepReport(
                        gate,
                        StepStatus.UNDER_WAY,
                        List.of(Attempt.begin(gate.id(), Direction.FORWARD, 1, 0, NOW)
                                .withProgress(Progress.unmeasured("Ready?"), NOW)))),
                Optional.empty(),
                List.of());

        assertThat(why.keptBy()).contains("ASKS");
        assertThat(why.reason()).doesNotContain("convoy answer");
        assertThat(RunItems.list(
                        new RunStatus(
                                run, Optional.empty(), true, Optional.empty(), Optional.empty(), Optional.empty(), ""),
                        JsonNotes.empty()))
                .extracting(ActionItem::action)
                .containsExactly("Repair the moved applications of orders");
    }

    private static String standing(RunState state) {
        Explanation why = RunExplainer.explain(run(state), Optional.empty(), Optional.empty(), List.of());
        assertThat(why.moving()).isFalse();
        return why.reason();
    }

    private static Explanation explained(
            RunState state, PlannedStep step, StepStatus status, Optional<WithholdReason> withholdReason) {
        List<Attempt> attempts = status == StepStatus.PENDING
                ? List.of()
                : List.of(Attempt.begin(step.id(), Direction.FORWARD, 1, 0, NOW)
                        .withProgress(Progress.unmeasured(state.reason()), NOW));
        return RunExplainer.explain(
                run(state), Optional.of(new StepReport(step, status, attempts)), withholdReason, List.of());
    }

    private static Run run(RunState state) {
        return new Run(
                RunId.random(),
                new ClusterName("orders"),
                "pilots",
                1,
                new Digest("sha256:" + "0".repeat(64)),
                state,
                0,
                NOW,
                NOW,
                new Actor("ann"));
    }
}
