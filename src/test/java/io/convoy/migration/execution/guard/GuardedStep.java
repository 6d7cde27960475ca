package io.convoy.migration.execution.guard;

import io.convoy.common.base.TestProofs;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.PollCache;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.run.TestStreams;
import io.convoy.migration.execution.run.WindDown;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** One step of a plan in a run of its own, with the run's notes and a clock that advances before each poll. */
public final class GuardedStep {

    private final Position position;
    private final Cluster cluster;
    private final Duration pollInterval;
    private final RunNotes notes = JsonNotes.empty();
    private Instant now = Instant.parse("2026-11-20T12:00:00Z");

    /**
     * Starts the run at a step.
     *
     * @param name the step's id without its number
     */
    public GuardedStep(ChangePlan plan, Cluster cluster, String name, Direction direction, Duration pollInterval) {
        List<String> names = plan.steps().stream().map(step -> step.id().word()).toList();
        if (!names.contains(name)) {
            throw new AssertionError("The plan has no step " + name + ", only " + names);
        }
        this.position = new Position(plan, names.indexOf(name), direction);
        this.cluster = cluster;
        this.pollInterval = pollInterval;
    }

    public Step step() {
        return position.findCurrentStep().orElseThrow();
    }

    /** Advances the clock and returns the context of the next poll. */
    public StepContext nextContext() {
        now = now.plus(pollInterval);
        return new StepContext(
                StepDriver.RUN,
                position.plan().steps().get(position.step()).id(),
                position.direction(),
                cluster,
                1,
                now,
                now,
                Optional.empty(),
                notes,
                TestProofs.EVERYTHING,
                WindDown.notRequested(),
                new TestStreams(),
                PollCache.NONE);
    }

    /** Checks the guards as the engine does, and returns empty if it would call the step's handler. */
    public Optional<Outcome> check(List<? extends DeletionGuard> guards, StepContext context) {
        return new DeletionGuards(TestChecks.of(guards)).check(step(), position, context);
    }

    /** Returns whether the guards let the step proceed in any of these polls. */
    public boolean isAllowedWithin(int polls, List<? extends DeletionGuard> guards) {
        return IntStream.range(0, polls)
                .anyMatch(poll -> check(guards, nextContext()).isEmpty());
    }

    /** Polls a handler without guards, and returns whether it is done in any of these polls. */
    public <S extends Step, M extends Record> boolean isDoneWithin(int polls, StepHandler<S, M> handler, S step) {
        StepMemory<M> memory = new StepMemory<>(Optional.empty());
        return IntStream.range(0, polls)
                .anyMatch(poll -> handler.advance(step, nextContext(), memory) instanceof Outcome.Done);
    }
}
