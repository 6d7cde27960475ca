package io.convoy.execution.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.execution.guard.DeletionGuard;
import io.convoy.execution.guard.DeletionGuards;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.RunNotes;
import io.convoy.execution.notes.Waiver;
import io.convoy.execution.store.JsonMemory;
import io.convoy.execution.store.JsonNotes;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** Has handlers carry out single steps on a real cluster, as the runner would, without a server. */
public final class StepDriver {

    public static final RunId RUN = new RunId(new UUID(0, 1));

    private final Cluster cluster;
    private final Patience patience;
    private final Predicate<RuntimeException> endsAttempt;
    private RunNotes notes = JsonNotes.empty();
    private Optional<String> memory = Optional.empty();
    private RunState.Direction direction = RunState.Direction.FORWARD;
    private Outcome last = Outcome.waiting("not begun", Duration.ZERO);

    /** @param endsAttempt which exceptions are, as for the runner, the end of an attempt only; others end the test */
    public StepDriver(Cluster cluster, Patience patience, Predicate<RuntimeException> endsAttempt) {
        this.cluster = cluster;
        this.patience = patience;
        this.endsAttempt = endsAttempt;
    }

    /**
     * How long a step may take here.
     *
     * @param mostPause between two calls of a handler, even if it asks for a longer one
     */
    public record Patience(Duration limit, Duration mostPause) {}

    /** Until it is done; fails at any other end. */
    public <S extends Step> List<String> complete(StepHandler<S, ?> handler, S step) {
        // As the runner does, it asks again while something is in the way.
        Outcome end =
                until(handler, step, outcome -> outcome instanceof Outcome.Done || outcome instanceof Outcome.Failed);
        if (end instanceof Outcome.Done done) {
            return done.evidence();
        }
        throw new AssertionError(step + " ended with " + end);
    }

    /** Begins the step anew and calls the handler until its outcome is as wished. */
    public <S extends Step> Outcome until(StepHandler<S, ?> handler, S step, Predicate<Outcome> wish) {
        forget();
        return goOn(handler, step, wish);
    }

    /** As {@link #until}, with what was remembered so far. */
    public <S extends Step> Outcome goOn(StepHandler<S, ?> handler, S step, Predicate<Outcome> wish) {
        await().atMost(patience.limit())
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval((count, previous) -> pause())
                .untilAsserted(() -> look(handler, step, wish));
        return last;
    }

    /** A step that has given up never gets any further by itself: the test ends with its reason, at once. */
    private <S extends Step> void look(StepHandler<S, ?> handler, S step, Predicate<Outcome> wish) {
        Outcome seen = call(handler, step);
        boolean wished = wish.test(seen);
        if (!wished && seen instanceof Outcome.Failed failed && !failed.retryable()) {
            throw new IllegalStateException(step + " has given up: " + failed.reason());
        }
        assertThat(wished).as("%s: %s", step, seen).isTrue();
    }

    /** From now on handlers are told that the run is being rolled back. */
    public void turnBack() {
        direction = RunState.Direction.BACK;
    }

    /** What the steps of this driver's run have kept so far. */
    public RunNotes notes() {
        return notes;
    }

    /** Begins another run, which has no notes. */
    public void beginRun() {
        notes = JsonNotes.empty();
    }

    /** Overrules the objections on which an outcome waits, as an operator would. */
    public void overrule(Outcome outcome) {
        assertThat(StepObjections.listIn(outcome))
                .as("objections of %s", outcome)
                .isNotEmpty();
        StepObjections.listIn(outcome)
                .forEach(objection -> Waiver.keep(notes, new Waiver(objection, "test", "test", Instant.now())));
    }

    /** Wraps a handler so that the guards are checked before each call, as at that position of a run. */
    public static <S extends Step, M extends Record> StepHandler<S, M> guarded(
            StepHandler<S, M> handler, Position position, DeletionGuard... guards) {
        DeletionGuards all = new DeletionGuards(List.of(guards));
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
                return all.check(step, position, context).orElseGet(() -> handler.advance(step, context, memory));
            }
        };
    }

    /** What handlers have remembered is forgotten. */
    public void forget() {
        memory = Optional.empty();
    }

    private <S extends Step, M extends Record> Outcome call(StepHandler<S, M> handler, S step) {
        Instant now = Instant.now();
        StepContext context =
                new StepContext(RUN, new StepId("step"), direction, cluster, 1, now, now, Optional.empty(), notes);
        JsonMemory known = new JsonMemory(memory);
        try {
            last = handler.advance(step, context, known.as(handler.memoryType()).orElseThrow());
        } catch (RuntimeException e) {
            if (!endsAttempt.test(e)) {
                throw e;
            }
            last = Outcome.waiting(String.valueOf(e.getMessage()), Duration.ofSeconds(1));
        }
        memory = known.after();
        return last;
    }

    private Duration pause() {
        return wished().compareTo(patience.mostPause()) < 0 ? wished() : patience.mostPause();
    }

    private Duration wished() {
        if (last instanceof Outcome.Waiting waiting) {
            return waiting.checkAgainAfter();
        }
        return last instanceof Outcome.Blocked blocked ? blocked.checkAgainAfter() : patience.mostPause();
    }
}
