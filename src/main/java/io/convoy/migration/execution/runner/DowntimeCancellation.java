package io.convoy.migration.execution.runner;

import io.convoy.common.base.StepId;
import io.convoy.common.database.DatabaseFailure;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.ClientGates;
import io.convoy.migration.execution.guard.DowntimeBound;
import io.convoy.migration.execution.notes.CancelledDowntime;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.FailureCounters;
import io.convoy.migration.execution.run.GateClosure;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** The part of a poll that cancels a downtime or returns its clients. See {@link CancelledDowntime}. */
record DowntimeCancellation(ClaimedStep claimedStep, ClientDowntime downtime) {

    static final Outcome NOT_RETURNED =
            Outcome.done("The clients are not sent back, because some may have started on the new nodes");

    /** The time limit is applied at the end of a poll. */
    private static final Duration LONGEST_POLL = Duration.ofMinutes(1);

    private static final Logger LOG = Logger.getLogger(DowntimeCancellation.class);

    /** Returns empty unless the poll is of a downtime's step, going forward. */
    static Optional<DowntimeCancellation> of(ClaimedStep claimedStep) {
        Position position = Position.of(claimedStep.run(), claimedStep.plan());
        return ClientDowntime.findAt(position.plan().steps(), position.step())
                .filter(downtime -> position.direction() == Direction.FORWARD)
                .map(downtime -> new DowntimeCancellation(claimedStep, downtime));
    }

    List<StepId> listSteps() {
        return claimedStep.plan().steps().subList(downtime.stop(), downtime.start() + 1).stream()
                .map(PlannedStep::id)
                .toList();
    }

    StepId stop() {
        return claimedStep.plan().steps().get(downtime.stop()).id();
    }

    StepId start() {
        return claimedStep.plan().steps().get(downtime.start()).id();
    }

    boolean isReturning() {
        return CancelledDowntime.findReturning(claimedStep.notes(), stop()).isPresent();
    }

    private boolean isAt(StepId step) {
        return claimedStep.plannedStep().id().equals(step);
    }

    /** Returns whether the clients have stopped, and the start gate has never been open. */
    boolean isPossibleAfter(Outcome outcome) {
        if (!isAt(start())) {
            return !isAt(stop()) && !(outcome instanceof Outcome.Done);
        }
        Optional<GateClosure> closure = Optional.empty();
        if (outcome instanceof Outcome.Waiting waiting) {
            closure = waiting.progress().gateClosure();
        } else if (outcome instanceof Outcome.NeedsOperator blocked) {
            closure = blocked.progress().gateClosure();
        }
        return claimedStep.override().isEmpty()
                && closure.filter(found -> !found.wasOpen()).isPresent();
    }

    /** Returns the outcome that replaces the step's own if the bound cancels the downtime, or the step is overdue. */
    Optional<Outcome> cancelIfDue(ClientGates gates, Supplier<StepContext> contexts, Outcome outcome) {
        Position position = Position.of(claimedStep.run(), claimedStep.plan());
        try {
            StepContext context = contexts.get();
            Optional<DowntimeBound> bound = gates.findBound(position, context);
            Optional<String> reason = bound.flatMap(found -> found.decideCancellation(position, context, outcome));
            reason.ifPresent(found -> CancelledDowntime.record(context.notes(), stop(), found, context.now()));
            return reason.map(found -> Outcome.waiting(found, Duration.ZERO))
                    .or(() -> bound.flatMap(any -> reportOverdue(outcome, context)));
        } catch (RuntimeException e) {
            if (DatabaseFailure.findIn(e).isPresent()) {
                throw e;
            }
            LOG.debugf(
                    e,
                    "The downtime of run %s could not be judged",
                    claimedStep.run().id());
            return Optional.empty();
        }
    }

    /** Calls an operator also for a wait that has no time limit, such as a pass, because the clients are stopped. */
    private Optional<Outcome> reportOverdue(Outcome outcome, StepContext context) {
        boolean isOverdue = context.now()
                .isAfter(context.attemptStarted()
                        .plus(claimedStep.plannedStep().limit())
                        .minus(LONGEST_POLL));
        return isOverdue && !isAt(start()) && outcome instanceof Outcome.Waiting waiting
                ? Optional.of(new Outcome.Blocked(
                        RunCode.STEP_STALLED,
                        "The step takes too long, and the clients are stopped: "
                                + waiting.progress().detail(),
                        waiting.checkAgainAfter()))
                : Optional.empty();
    }

    /** Polls the undo of the stop. No proof delays it, because the old side has taken every write of these clients. */
    Outcome returnClients(Function<Position, Outcome> poll) {
        Outcome outcome = poll.apply(new Position(claimedStep.plan(), downtime.stop(), Direction.BACK));
        if (outcome instanceof Outcome.NeedsOperator asking
                && asking.request().question().isPresent()) {
            return new Outcome.NeedsOperator(
                    RunCode.ANSWER_AWAITED,
                    asking.progress(),
                    OperatorRequest.ofConfirmation(
                            "Start the clients again on the old nodes",
                            asking.request().describeQuestion(),
                            asking.request().instructions()),
                    asking.checkAgainAfter());
        }
        return outcome;
    }

    /** Puts the run at the stop step if this poll has cancelled the downtime, or has seen the clients return. */
    Optional<Settlement> settle(Outcome outcome, Instant now) {
        return CancelledDowntime.findReturning(claimedStep.notes(), stop())
                .filter(cancelled -> !isAt(stop()) || outcome instanceof Outcome.Done)
                .map(cancelled -> rewind(cancelled, outcome, now));
    }

    private Settlement rewind(CancelledDowntime cancelled, Outcome outcome, Instant now) {
        boolean mayBeStopped = outcome.equals(NOT_RETURNED);
        // A gate's next attempt inherits the closure, which tells whether clients may have followed its request.
        Optional<GateClosure> closure =
                Optional.of(GateClosure.ofPrecondition(mayBeStopped)).filter(any -> isAt(stop()) || isAt(start()));
        Attempt attempt = claimedStep
                .attempt()
                .withProgress(
                        new Progress(
                                "The downtime was cancelled",
                                OptionalDouble.empty(),
                                List.of(),
                                Optional.empty(),
                                closure),
                        now)
                .withFailureCounters(FailureCounters.NONE);
        return new Settlement(
                new RunState.Running(downtime.stop()),
                outcome instanceof Outcome.Done done
                        ? attempt.withResult(Attempt.Result.DONE, done.evidence(), now)
                        : attempt.withResult(Attempt.Result.FAILED, List.of(cancelled.reason()), now),
                Optional.of(isAt(stop()) && !mayBeStopped ? "downtime.clients-returned" : "downtime.cancelled"));
    }
}
