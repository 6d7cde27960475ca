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
record Prospect(
        ChangePlan plan,
        UpcomingStep ahead,
        List<Attempt> earlier,
        boolean leftTraces,
        List<Difference> changes,
        Optional<String> withheld) {

    Prospect {
        earlier = List.copyOf(earlier);
        changes = List.copyOf(changes);
    }

    /**
     * Returns the open attempt with the new epoch, or a new attempt if none is open. The handler of an open attempt
     * reads from the cluster what it had already started.
     */
    Attempt attempt(long epoch, Instant now) {
        return ahead.begun()
                ? earlier.get(earlier.size() - 1).calledAt(epoch)
                : Attempt.begin(ahead.planned().id(), ahead.direction(), earlier.size() + 1, epoch, now)
                        .after(earlier);
    }

    /** Returns whether nothing has been attempted in this run yet. */
    boolean beginsTheRun() {
        return earlier.isEmpty() && !ahead.isWayBack() && plan.steps().indexOf(ahead.planned()) == 0;
    }

    boolean hasSomethingToTakeBack() {
        return leftTraces && ahead.planned().undo().step().isPresent();
    }
}
