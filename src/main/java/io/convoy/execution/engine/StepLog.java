package io.convoy.execution.engine;

import io.convoy.base.RunId;
import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.Outcome;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Logs how steps end, and what long-running steps are waiting for. */
final class StepLog {

    private static final Logger LOG = Logger.getLogger(StepLog.class);

    private final Map<RunId, WaitLogBackoff> backoffs = new ConcurrentHashMap<>();

    void logOutcome(ClaimedStep claimedStep, Outcome outcome, Instant now) {
        if (outcome instanceof Outcome.Waiting waiting) {
            logWaitIfDue(claimedStep, waiting.progress().detail(), now);
        } else if (outcome instanceof Outcome.Blocked blocked) {
            logWaitIfDue(claimedStep, blocked.reason(), now);
        } else if (outcome instanceof Outcome.NeedsOperator needsOperator) {
            logWaitIfDue(claimedStep, needsOperator.progress().detail(), now);
        } else if (outcome instanceof Outcome.PollFailed pollFailure) {
            LOG.warnf(
                    "%s: checking step %s of run %s failed: %s",
                    claimedStep.run().cluster(),
                    claimedStep.plannedStep().id(),
                    claimedStep.run().id(),
                    firstLine(pollFailure.reason()));
        } else {
            backoffs.remove(claimedStep.run().id());
            logEnd(claimedStep, outcome);
        }
    }

    private void logWaitIfDue(ClaimedStep claimedStep, String reason, Instant now) {
        WaitLogBackoff backoff = backoffs.compute(
                claimedStep.run().id(), (run, existing) -> backoffFor(claimedStep.attempt(), existing));
        if (backoff.isLogDue(now)) {
            backoffs.put(claimedStep.run().id(), backoff.afterLogging(now));
            LOG.infof(
                    "%s: step %s (%s) of run %s has been running for %d s: %s",
                    claimedStep.run().cluster(),
                    claimedStep.plannedStep().id(),
                    claimedStep.direction(),
                    claimedStep.run().id(),
                    backoff.elapsed(now).toSeconds(),
                    firstLine(reason));
        }
    }

    private static WaitLogBackoff backoffFor(Attempt attempt, @Nullable WaitLogBackoff existing) {
        return existing != null && existing.startedAt().equals(attempt.startedAt())
                ? existing
                : WaitLogBackoff.startingAt(attempt.startedAt());
    }

    private static void logEnd(ClaimedStep claimedStep, Outcome outcome) {
        if (outcome instanceof Outcome.Done done) {
            LOG.infof(
                    "%s: step %s (%s) of run %s done: %s",
                    claimedStep.run().cluster(),
                    claimedStep.plannedStep().id(),
                    claimedStep.direction(),
                    claimedStep.run().id(),
                    done.evidence());
        } else if (outcome instanceof Outcome.Failed failed) {
            LOG.warnf(
                    "%s: step %s of run %s, attempt %d failed: %s",
                    claimedStep.run().cluster(),
                    claimedStep.plannedStep().id(),
                    claimedStep.run().id(),
                    claimedStep.attempt().number(),
                    firstLine(failed.reason()));
        }
    }

    /**
     * Returns the first line of a reason. Further lines quote external systems and may contain data that must not be
     * logged.
     */
    private static String firstLine(String reason) {
        return reason.lines().findFirst().orElse("");
    }
}
