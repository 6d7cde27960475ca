package io.convoy.execution.engine;

import io.convoy.base.Digest;
import io.convoy.base.DurationText;
import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.Attempt.Result;
import io.convoy.execution.run.OperatorRequest;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.RetryPolicy;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.RunState.Active;
import io.convoy.execution.run.Setbacks;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The effect of a handler's outcome on the run. This record only computes it; {@link RunLedger} stores it.
 *
 * @param auditAction the action to write to the audit log; empty if the poll has nothing to record
 */
public record Settlement(RunState state, Attempt attempt, Optional<String> noteworthy) {

    public static Settlement of(ClaimedStep work, Outcome outcome, RetryPolicy policy, Instant now) {
        if (outcome instanceof Outcome.Done done) {
            return done(work, done, now);
        }
        if (outcome instanceof Outcome.Waiting waiting) {
            return waiting(work, waiting, now);
        }
        if (outcome instanceof Outcome.Blocked blocked) {
            OperatorRequest correction = new OperatorRequest(OperatorRequest.Need.CORRECTION, List.of());
            return awaitOperator(
                    work, Progress.unmeasured(blocked.reason()).awaiting(correction), blocked.checkAgainAfter(), now);
        }
        if (outcome instanceof Outcome.NeedsOperator needs) {
            return awaitOperator(work, needs.progress().awaiting(needs.request()), needs.checkAgainAfter(), now);
        }
        if (outcome instanceof Outcome.LookFailed lost) {
            return lookFailed(work, lost.reason(), policy, now);
        }
        return failed(work, (Outcome.Failed) outcome, policy, now);
    }

    private static Settlement awaitOperator(
            ClaimedStep work, Progress progress, Duration checkAgainAfter, Instant now) {
        Attempt attempt = work.attempt().progressed(progress, now);
        return new Settlement(
                at(work).waits(now.plus(checkAgainAfter), progress.detail()),
                attempt.with(attempt.setbacks().restartClock(now)),
                Optional.empty());
    }

    private static Settlement done(ClaimedStep work, Outcome.Done done, Instant now) {
        RunState next = at(work).stepCompleted(work.plan().steps().size());
        Attempt attempt = work.attempt().ended(Result.DONE, done.evidence(), now);
        String act = work.direction() == RunState.Direction.FORWARD ? "step.done" : "step.undone";
        return new Settlement(next, attempt, Optional.of(next.isFinal() ? act + ".last" : act));
    }

    private static Settlement waiting(ClaimedStep work, Outcome.Waiting waiting, Instant now) {
        Attempt attempt = work.attempt().progressed(waiting.progress(), now);
        Duration taken = Duration.between(attempt.setbacks().countedFrom(attempt.startedAt()), now);
        boolean late = taken.compareTo(work.planned().limit()) > 0;
        Optional<Duration> left = late ? OwnPace.left(work.planned(), attempt, now) : Optional.empty();
        if (late && left.isEmpty()) {
            String reason = "Step " + work.planned().id() + " has taken " + DurationText.format(taken) + "; its limit is "
                    + DurationText.format(work.planned().limit()) + ". The operation continues on the cluster. Last seen: "
                    + waiting.progress().detail() + ". Retry to keep watching, or roll back";
            Attempt ended = attempt.with(Setbacks.NONE).ended(Result.FAILED, List.of(reason), now);
            return new Settlement(at(work).gaveUp(reason), ended, Optional.of("step.limit"));
        }
        Instant until = now.plus(waiting.checkAgainAfter());
        String detail = waiting.progress().detail()
                + left.map(more -> "; " + OwnPace.words(more)).orElse("");
        return Stall.of(work.planned(), attempt, now)
                .map(still -> stalled(work, attempt, until, detail, still))
                .orElseGet(() -> new Settlement(at(work).waits(until, detail), attempt, Optional.empty()));
    }

    /** Keeps polling a stalled step, and reports the stall only once. */
    private static Settlement stalled(ClaimedStep work, Attempt attempt, Instant until, String detail, Duration still) {
        String reason = "No progress for " + DurationText.format(still.truncatedTo(ChronoUnit.MINUTES)) + ": " + detail;
        Optional<String> told = attempt.stalled() ? Optional.empty() : Optional.of("step.stalled");
        return new Settlement(at(work).waits(until, reason), attempt.stalling(), told);
    }

    private static Settlement lookFailed(ClaimedStep work, String reason, RetryPolicy policy, Instant now) {
        Setbacks setbacks = work.attempt().setbacks().lookFailed();
        return policy.after(setbacks.looks())
                .map(pause -> new Settlement(
                        at(work).waits(now.plus(pause), reason + again(pause, setbacks.looks(), policy)),
                        work.attempt().with(setbacks),
                        Optional.empty()))
                .orElseGet(() -> gaveUp(work, reason, now));
    }

    private static Settlement failed(ClaimedStep work, Outcome.Failed failed, RetryPolicy policy, Instant now) {
        Attempt attempt = work.attempt();
        Setbacks setbacks = attempt.setbacks().attemptFailed(fraction(attempt), remembered(work), attempt.startedAt());
        boolean mayGoOn = failed.retryable() && hasTimeLeft(work, setbacks, now);
        Optional<Duration> backoff = mayGoOn ? policy.after(setbacks.attempts()) : Optional.empty();
        return backoff.map(pause -> new Settlement(
                        at(work).waits(
                                        now.plus(pause),
                                        "Attempt " + attempt.number() + " failed: " + failed.reason()
                                                + again(pause, setbacks.attempts(), policy)),
                        attempt.with(setbacks).ended(Result.FAILED, List.of(failed.reason()), now),
                        Optional.of("step.failed")))
                .orElseGet(() -> gaveUp(work, failed.reason(), now));
    }

    /**
     * Returns whether a retry is within the step's time limit. Without this limit, a step with unmeasured progress
     * whose memory changes on every attempt would be retried forever.
     */
    private static boolean hasTimeLeft(ClaimedStep work, Setbacks setbacks, Instant now) {
        Instant begun = setbacks.countedFrom(work.attempt().startedAt());
        return setbacks.furthest().isPresent()
                || Duration.between(begun, now).compareTo(work.planned().limit()) <= 0;
    }

    /**
     * Stops the run for an operator's attention. The failure counters are reset, so that a retry gets the full number
     * of attempts.
     */
    private static Settlement gaveUp(ClaimedStep work, String reason, Instant now) {
        Attempt attempt = work.attempt().with(Setbacks.NONE).ended(Result.FAILED, List.of(reason), now);
        return new Settlement(at(work).gaveUp(reason), attempt, Optional.of("step.gave-up"));
    }

    private static String again(Duration pause, int failures, RetryPolicy policy) {
        return "; next try in " + pause.toSeconds() + " s (attempt " + (failures + 1) + " of " + policy.attempts()
                + ")";
    }

    private static OptionalDouble fraction(Attempt attempt) {
        return attempt.progress().map(Progress::fraction).orElse(OptionalDouble.empty());
    }

    private static String remembered(ClaimedStep work) {
        return work.memory().after().map(memory -> Digest.of(memory).brief()).orElse("");
    }

    private static Active at(ClaimedStep work) {
        return (Active) work.run().state();
    }
}
