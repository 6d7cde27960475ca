package io.convoy.migration.execution.runner;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.PollMode;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRequest;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.execution.run.WindDown;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.WorkInFlight;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The inputs for deciding whether a run's current step may proceed. A run executes one cluster's migration plan in
 * short polls. A worker makes this decision when it takes over (claims) the run at the start of a poll.
 *
 * @param upcomingStep the step to start or continue; its {@code begun} flag says whether an attempt is in progress, and
 *     its direction whether the step is executed or undone
 * @param previousAttempts the attempts at the step in the current direction (forward or rollback), oldest first
 * @param attemptedForward whether the step may have been started going forwards, so that there may be something to undo.
 *     The record of a restored run cannot rule that out.
 * @param unreportedDrift external changes to the cluster that the operator has not been notified of
 * @param interruptions why the step may not proceed, such as a closed maintenance window or a requested pause
 * @param workInFlight what the run would leave unfinished if it rested now
 * @param awaitsComparison whether the run has not been compared with its cluster since a restore
 */
record ClaimContext(
        ChangePlan plan,
        UpcomingStep upcomingStep,
        List<Attempt> previousAttempts,
        boolean attemptedForward,
        List<Difference> unreportedDrift,
        List<Interruption> interruptions,
        WorkInFlight workInFlight,
        boolean awaitsComparison) {

    /** A poll may have to wait this long for a worker. */
    private static final Duration USUAL_LATENESS = Duration.ofMinutes(1);

    ClaimContext {
        previousAttempts = List.copyOf(previousAttempts);
        unreportedDrift = List.copyOf(unreportedDrift);
        interruptions = List.copyOf(interruptions);
    }

    PollMode mode() {
        return PollMode.select(interruptions, workInFlight);
    }

    /** Returns the first interruption for which the run rests. */
    Optional<Interruption> findReasonToRest() {
        return interruptions.stream()
                .filter(interruption -> interruption.cause().selectMode(workInFlight) == PollMode.OBSERVE)
                .findFirst();
    }

    /** Returns whether the request is a pause that waits for the step to wind down. */
    boolean defers(RunRequest request) {
        return request.toInterruption()
                .filter(pause -> pause.cause().selectMode(workInFlight) == PollMode.WIND_DOWN)
                .isPresent();
    }

    List<Condition> listConditions() {
        return interruptions.stream()
                .flatMap(interruption -> interruption.conditions().stream())
                .toList();
    }

    WindDown createWindDown() {
        if (mode() == PollMode.WATCH) {
            return WindDown.ofWatch(interruptions);
        }
        return new WindDown(
                interruptions, PollMode.select(interruptions, upcomingStep.workInFlight()) == PollMode.OBSERVE);
    }

    /**
     * Returns the step's unfinished attempt, or starts a new attempt if there is none. Continuing an attempt is safe,
     * because the step's handler reads the cluster to find out which work it has already started.
     *
     * @param run the run as its last poll has left it
     * @param epoch the run's current version number, which is recorded in the attempt
     */
    Attempt currentOrNextAttempt(Run run, long epoch, Instant now) {
        if (upcomingStep.begun()) {
            Attempt attempt = previousAttempts.get(previousAttempts.size() - 1);
            return (attempt.wasInterrupted()
                            ? attempt.resumeAt(now)
                            : attempt.excludeTime(measureLostTime(run, attempt, now)))
                    .withEpoch(epoch);
        }
        return Attempt.begin(
                        upcomingStep.planned().id(), upcomingStep.direction(), previousAttempts.size() + 1, epoch, now)
                .inheritFailureCounters(previousAttempts)
                .inheritGateClosure(previousAttempts);
    }

    /** Returns the time since the last poll in which Convoy could not work, because that poll failed or Convoy was down. */
    private static Duration measureLostTime(Run run, Attempt attempt, Instant now) {
        if (attempt.setbacks().looks() > 0) {
            return Duration.between(run.changedAt(), now);
        }
        Duration lateness = Duration.between(
                run.state() instanceof RunState.Waiting waiting ? waiting.until() : run.changedAt(), now);
        return lateness.compareTo(USUAL_LATENESS) > 0 ? lateness : Duration.ZERO;
    }

    /** Returns whether nothing has been attempted in this run yet. */
    boolean isFirstAttemptOfRun() {
        return previousAttempts.isEmpty()
                && !upcomingStep.isWayBack()
                && plan.steps().indexOf(upcomingStep.planned()) == 0;
    }

    /** Returns whether a rollback has nothing to do at this step. Until a restored run has been compared, its checks decide that. */
    boolean canSkipStep() {
        boolean needsUndo =
                attemptedForward && upcomingStep.planned().undo().step().isPresent();
        return upcomingStep.isWayBack() && !needsUndo && !awaitsComparison && !upcomingStep.begun();
    }
}
