package io.convoy.migration.execution.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.common.base.TestProofs;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.DeletionGuards;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** Runs single steps on a real cluster by polling their handlers, as the engine would, but without a Convoy server. */
public final class StepDriver {

    public static final RunId RUN = new RunId(new UUID(0, 1));

    public static final StepId STEP = new StepId("step");

    public final TestStreams streams = new TestStreams();

    private final Cluster cluster;
    private final PollLimits pollLimits;
    private final Predicate<RuntimeException> endsAttempt;
    private RunNotes notes = JsonNotes.empty();
    private Optional<String> memory = Optional.empty();
    private RunState.Direction direction = RunState.Direction.FORWARD;
    private Outcome lastOutcome = Outcome.waiting("not begun", Duration.ZERO);

    /**
     * Creates a driver.
     *
     * @param endsAttempt selects the exceptions that, as in the engine, only end an attempt; all others fail the test
     */
    public StepDriver(Cluster cluster, PollLimits pollLimits, Predicate<RuntimeException> endsAttempt) {
        this.cluster = cluster;
        this.pollLimits = pollLimits;
        this.endsAttempt = endsAttempt;
    }

    /**
     * The time limits for polling a step.
     *
     * @param timeout how long the step may take
     * @param maxPause the longest pause between two polls, even if the handler asks for a longer one
     */
    public record PollLimits(Duration timeout, Duration maxPause) {}

    /** Polls the step until it is done, and returns its evidence. The test fails if the step fails. */
    public <S extends Step> List<String> completeStep(StepHandler<S, ?> handler, S step) {
        // Like the engine, the driver keeps polling a blocked step.
        Outcome finalOutcome = pollUntil(
                handler, step, outcome -> outcome instanceof Outcome.Done || outcome instanceof Outcome.Failed);
        if (finalOutcome instanceof Outcome.Done done) {
            return done.evidence();
        }
        throw new AssertionError(step + " ended with " + finalOutcome);
    }

    /** Starts the step with empty memory, and polls it until its outcome meets the condition. */
    public <S extends Step> Outcome pollUntil(StepHandler<S, ?> handler, S step, Predicate<Outcome> condition) {
        clearMemory();
        return continueUntil(handler, step, condition);
    }

    /** Polls the step until its outcome meets the condition, keeping the step memory of earlier polls. */
    public <S extends Step> Outcome continueUntil(StepHandler<S, ?> handler, S step, Predicate<Outcome> condition) {
        await().atMost(pollLimits.timeout())
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval((count, previous) -> nextPause())
                .untilAsserted(() -> pollAndAssert(handler, step, condition));
        return lastOutcome;
    }

    /**
     * Polls once and asserts the condition. A permanent failure ends the test at once with its reason, because the step
     * would never recover.
     */
    private <S extends Step> void pollAndAssert(StepHandler<S, ?> handler, S step, Predicate<Outcome> condition) {
        Outcome outcome = callHandler(handler, step);
        boolean isMet = condition.test(outcome);
        if (!isMet && outcome instanceof Outcome.Failed failed && !failed.retryable()) {
            throw new IllegalStateException(step + " has given up: " + failed.reason());
        }
        assertThat(isMet).as("%s: %s", step, outcome).isTrue();
    }

    /** Makes all later polls part of a rollback. */
    public void startRollback() {
        direction = RunState.Direction.BACK;
    }

    /** Returns the run notes that the steps have stored so far. */
    public RunNotes notes() {
        return notes;
    }

    /** Starts another run, with empty run notes. */
    public void beginRun() {
        notes = JsonNotes.empty();
    }

    /** Waives the objections on which an outcome waits, as an operator would. */
    public void waiveObjections(Outcome outcome) {
        assertThat(StepObjections.listIn(outcome))
                .as("objections of %s", outcome)
                .isNotEmpty();
        StepObjections.listIn(outcome)
                .forEach(objection -> Waiver.save(notes, new Waiver(objection, "test", "test", Instant.now())));
    }

    /** Wraps a handler so that the guards are checked before each call, as at that position of a run. */
    public static <S extends Step, M extends Record> StepHandler<S, M> withGuards(
            StepHandler<S, M> handler, Position position, DeletionGuard... guards) {
        DeletionGuards deletionGuards = new DeletionGuards(TestChecks.of(guards));
        return new StepHandler<>() {
            @Override
            public Class<S> stepType() {
                return handler.stepType();
            }

            @Override
            public Class<M> memoryType() {
                return handler.memoryType();
            }

            @Override
            public Outcome advance(S step, StepContext context, StepMemory<M> memory) {
                return deletionGuards.runIfSafe(
                        step, position, context, provenContext -> handler.advance(step, provenContext, memory));
            }
        };
    }

    public void clearMemory() {
        memory = Optional.empty();
    }

    private <S extends Step, M extends Record> Outcome callHandler(StepHandler<S, M> handler, S step) {
        Instant now = Instant.now();
        StepContext context = new StepContext(
                RUN,
                STEP,
                direction,
                cluster,
                1,
                now,
                now,
                Optional.empty(),
                notes,
                TestProofs.EVERYTHING,
                WindDown.notRequested(),
                streams,
                PollCache.NONE);
        JsonStepMemory jsonMemory = new JsonStepMemory(memory);
        try {
            lastOutcome = handler.advance(
                    step, context, jsonMemory.deserialize(handler.memoryType()).orElseThrow());
        } catch (RuntimeException e) {
            if (!endsAttempt.test(e)) {
                throw e;
            }
            lastOutcome = Outcome.waiting(String.valueOf(e.getMessage()), Duration.ofSeconds(1));
        }
        memory = jsonMemory.currentJson();
        return lastOutcome;
    }

    private Duration nextPause() {
        return requestedPause().compareTo(pollLimits.maxPause()) < 0 ? requestedPause() : pollLimits.maxPause();
    }

    private Duration requestedPause() {
        if (lastOutcome instanceof Outcome.Waiting waiting) {
            return waiting.checkAgainAfter();
        }
        return lastOutcome instanceof Outcome.Blocked blocked ? blocked.checkAgainAfter() : pollLimits.maxPause();
    }
}
