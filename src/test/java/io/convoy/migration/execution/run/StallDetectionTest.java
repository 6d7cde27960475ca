package io.convoy.migration.execution.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.Actor;
import io.convoy.common.base.Backoff;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.runner.ClaimedStep;
import io.convoy.migration.execution.runner.Settlement;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.plan.document.SampleValues;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Undo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StallDetectionTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final ClusterName ORDERS = new ClusterName("orders");
    /** A tenth of the hour that is expected is longer than five minutes. */
    private static final PlannedStep STEP = new PlannedStep(
            new StepId("010-copy"),
            "phase",
            "Copy",
            new GeneralStep.Pretend("copying", Duration.ofHours(1)),
            Undo.none("nothing"),
            "because",
            Duration.ofHours(1),
            Duration.ofHours(4));

    @Test
    void aStallIsReportedOnceAndTheStepIsStillPolled() {
        Attempt moved = attempt().withProgress(half(), NOON);

        Settlement first = settle(moved, half(), NOON.plus(Duration.ofMinutes(7)));
        Settlement again = settle(first.attempt(), half(), NOON.plus(Duration.ofMinutes(8)));

        assertThat(first.auditAction()).contains("step.stalled");
        assertThat(first.state()).isInstanceOf(RunState.Waiting.class);
        assertThat(first.state().reason()).isEqualTo("No progress for 7 min: 5 of 10 GiB");
        assertThat(again.auditAction()).isEmpty();
        assertThat(again.state().reason()).startsWith("No progress for 8 min");
    }

    @Test
    void aFixedWaitAdvancesWithTheClock() {
        Attempt attempt = attempt();
        for (Instant now : List.of(NOON, minutes(2))) {
            Outcome.Waiting wait = (Outcome.Waiting) Outcome.countingDown("Watches", Duration.ofSeconds(2), now);
            attempt = settle(attempt, wait.progress(), now).attempt();
        }

        assertThat(attempt.movedAt()).isEqualTo(minutes(2));
    }

    @Test
    void startingNodesStallOnlyAfterTheirExpectedTime() {
        PlannedStep step = new PlannedStep(
                STEP.id(),
                "phase",
                "Start",
                SampleValues.of(GeneralStep.ProvisionNodes.class),
                STEP.undo(),
                "because",
                STEP.expected(),
                STEP.limit());
        Attempt waiting = attempt().withProgress(half(), NOON);

        assertThat(settle(step, waiting, half(), minutes(59)).auditAction()).isEmpty();
        assertThat(settle(step, waiting, half(), minutes(67)).auditAction()).contains("step.stalled");
    }

    @Test
    void aSecondStallAfterProgressIsReportedAgain() {
        Settlement stalled = settle(attempt().withProgress(half(), NOON), half(), minutes(7));
        Settlement moving = settle(stalled.attempt(), Progress.of("6 of 10 GiB", 0.6, List.of()), minutes(8));
        Settlement stalledAgain = settle(moving.attempt(), Progress.of("6 of 10 GiB", 0.6, List.of()), minutes(15));

        assertThat(moving.auditAction()).isEmpty();
        assertThat(moving.state().reason()).isEqualTo("6 of 10 GiB");
        assertThat(stalledAgain.auditAction()).contains("step.stalled");
    }

    @Test
    void slowOrUnmeasurableWorkIsNotAStall() {
        assertThat(settle(attempt().withProgress(half(), NOON), half(), minutes(6))
                        .auditAction())
                .isEmpty();
        assertThat(settle(attempt(), Progress.unmeasured("waits"), minutes(60)).auditAction())
                .isEmpty();
    }

    private static Settlement settle(Attempt attempt, Progress progress, Instant now) {
        return settle(STEP, attempt, progress, now);
    }

    private static Settlement settle(PlannedStep step, Attempt attempt, Progress progress, Instant now) {
        ChangePlan plan = new ChangePlan("demo", ORDERS, "test", "", List.of(), List.of(), List.of(step));
        Run run = new Run(
                RunId.random(),
                ORDERS,
                "pilot",
                1,
                Digest.of("plan"),
                new RunState.Running(0),
                7,
                NOON,
                NOON,
                new Actor("ada"));
        ClaimedStep claimedStep = new ClaimedStep(
                run,
                plan,
                step,
                Direction.FORWARD,
                attempt,
                new JsonStepMemory(Optional.empty()),
                JsonNotes.empty(),
                Optional.empty(),
                Optional.empty(),
                WindDown.notRequested());
        Outcome waiting = new Outcome.Waiting(progress, Duration.ofSeconds(2));
        RetryPolicy once = new RetryPolicy(1, new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(1)));
        return Settlement.of(claimedStep, waiting, once, now);
    }

    private static Attempt attempt() {
        return Attempt.begin(STEP.id(), Direction.FORWARD, 1, 7, NOON);
    }

    private static Progress half() {
        return Progress.of("5 of 10 GiB", 0.5, List.of());
    }

    private static Instant minutes(int after) {
        return NOON.plus(Duration.ofMinutes(after));
    }
}
