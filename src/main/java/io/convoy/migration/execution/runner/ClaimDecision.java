package io.convoy.migration.execution.runner;

import io.convoy.common.base.Actor;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.ScheduleCode;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.PollMode;
import io.convoy.migration.execution.run.RollbackPolicy;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRequest;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Active;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The decision, at the start of each poll, of what a run does next. {@link RunLedger} stores its effects. The first
 * rule that applies wins:
 *
 * <ol>
 * <li>An operator's request to pause or roll back is applied, even while the run is on hold.
 * <li>The run stops if its cluster has changed in a way that the plan does not explain and the operator has not been
 * told, unless an uninterruptible step is in progress or clients are down.
 * <li>A hold, a closed maintenance window or a concurrency limit makes the run wait, unless it must first wind down (see
 * {@link PollMode}).
 * <li>During a rollback, a step with nothing to undo is skipped.
 * <li>The step's handler is called.
 * </ol>
 *
 * <p>A worker makes this decision when it <em>claims</em> the run for a poll. In the code, a run {@code isDriven} if
 * Convoy keeps polling it without an operator's command. A step {@code isWayBack} during a rollback, and {@code
 * isInItsMidst} while it must not be interrupted.
 */
sealed interface ClaimDecision {

    Duration WITHHOLD_RETRY_DELAY = Duration.ofSeconds(1);

    String UNREADABLE_PLAN_REASON =
            "Its plan cannot be read any more, so the run is stopped until that is fixed (convoy status shows the"
                    + " problem)";

    /** Calls the step's handler. */
    record CallHandler(ClaimContext context) implements ClaimDecision {}

    /** Changes the run's state without calling the current step's handler. */
    record ChangeState(RunState nextState, Actor actor) implements ClaimDecision {}

    /** Stops the run so that an operator can review changes to the cluster that the plan does not explain. */
    record ReportDrift(List<Difference> drift, RunState nextState) implements ClaimDecision {}

    /** Makes the run wait at its current step and polls it again soon. */
    record Withhold(RunState.Waiting nextState, List<Condition> conditions) implements ClaimDecision {}

    /** Rejects an operator's request that is no longer possible. The run continues. */
    record RejectRequest(Actor actor, String reason) implements ClaimDecision {}

    /** Stops polling the run until an operator acts on it. */
    record Suspend() implements ClaimDecision {}

    /**
     * Decides what the run does in this poll, by the first applicable rule in the list on {@code ClaimDecision}.
     *
     * @param request an operator's pending request to pause or roll back
     * @param context the current step and whatever may block it; empty if the run has ended or its plan cannot be read
     */
    static ClaimDecision decide(Run run, Optional<RunRequest> request, Optional<ClaimContext> context, Instant now) {
        if (run.state().isFinal()) {
            return new Suspend();
        }
        Active state = activeState(run);
        if (request.isPresent()) {
            return applyRequest(state, request.get(), context);
        }
        if (!run.state().isDriven()) {
            return new Suspend();
        }
        return context.map(claimContext -> decideNextAction(state, claimContext, now))
                .orElseGet(() -> withhold(
                        state,
                        UNREADABLE_PLAN_REASON,
                        List.of(ScheduleCode.PLAN_UNREADABLE.toCondition(UNREADABLE_PLAN_REASON)),
                        now));
    }

    private static ClaimDecision applyRequest(Active state, RunRequest request, Optional<ClaimContext> context) {
        return switch (request.kind()) {
            case PAUSE, PAUSE_WITH_WAVE ->
                new ChangeState(state.paused("Paused by " + request.actor()), request.actor());
            case ROLL_BACK ->
                context.map(claimContext -> RollbackPolicy.canRollBack(claimContext.plan(), state)
                                ? new ChangeState(state.rollBack(), request.actor())
                                : new RejectRequest(request.actor(), "The point of no return has been passed"))
                        .orElseGet(() -> new RejectRequest(request.actor(), UNREADABLE_PLAN_REASON));
        };
    }

    private static ClaimDecision decideNextAction(Active state, ClaimContext claimContext, Instant now) {
        if (!claimContext.unreportedDrift().isEmpty()
                && !claimContext.upcomingStep().isInItsMidst()) {
            return new ReportDrift(
                    claimContext.unreportedDrift(),
                    state.needsAttention(Difference.describeDrift(claimContext.unreportedDrift())));
        }
        if (claimContext.mode() == PollMode.OBSERVE) {
            return withhold(
                    state, claimContext.findReasonToRest().orElseThrow().reason(), claimContext.listConditions(), now);
        }
        if (claimContext.canSkipStep()) {
            return new ChangeState(
                    state.stepCompleted(claimContext.plan().steps().size()), Actor.CONVOY);
        }
        return new CallHandler(claimContext);
    }

    private static ClaimDecision withhold(Active state, String reason, List<Condition> conditions, Instant now) {
        return new Withhold(state.waits(now.plus(WITHHOLD_RETRY_DELAY), reason), conditions);
    }

    /** Returns the state of a run that has not ended. A pending run counts as being at its first step. */
    static Active activeState(Run run) {
        return run.state() instanceof RunState.Pending pending ? pending.started() : (Active) run.state();
    }
}
