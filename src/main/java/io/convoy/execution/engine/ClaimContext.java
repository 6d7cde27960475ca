package io.convoy.execution.engine;

import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.UpcomingStep;
import io.convoy.plan.model.ChangePlan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A run's current step, and everything that may prevent it from proceeding now.
 *
 * @param previousAttempts the attempts at the step in the current direction, oldest first
 * @param attemptedForward whether the step was started going forwards, so that there may be something to undo
 * @param unreportedDrift external changes to the cluster that the operator has not been notified of
 * @param withholdReason why the run must wait; empty if it may proceed
 */
record ClaimContext(
        ChangePlan plan,
        UpcomingStep upcomingStep,
        List<Attempt> previousAttempts,
        boolean attemptedForward,
        List<Difference> unreportedDrift,
        Optional<String> withholdReason) {

    ClaimContext {
        previousAttempts = List.copyOf(previousAttempts);
        unreportedDrift = List.copyOf(unreportedDrift);
    }

    /**
     * Returns the open attempt with the new epoch, or a new attempt if none is open. The handler of an open attempt
     * reads from the cluster what it had already started.
     */
    Attempt currentOrNextAttempt(long epoch, Instant now) {
        return upcomingStep.begun()
                ? previousAttempts.get(previousAttempts.size() - 1).withEpoch(epoch)
                : Attempt.begin(
                                upcomingStep.planned().id(),
                                upcomingStep.direction(),
                                previousAttempts.size() + 1,
                                epoch,
                                now)
                        .inheritFailureCounters(previousAttempts);
    }

    /** Returns whether nothing has been attempted in this run yet. */
    boolean isFirstAttemptOfRun() {
        return previousAttempts.isEmpty()
                && !upcomingStep.isWayBack()
                && plan.steps().indexOf(upcomingStep.planned()) == 0;
    }

    boolean needsUndo() {
        return attemptedForward && upcomingStep.planned().undo().step().isPresent();
    }
}
