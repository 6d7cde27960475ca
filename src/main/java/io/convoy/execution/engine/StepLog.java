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

    private final Map<RunId, LongWait> waits = new ConcurrentHashMap<>();

    void tell(ClaimedStep work, Outcome outcome, Instant now) {
        if (outcome instanceof Outcome.Waiting waiting) {
            goesOn(work, waiting.progress().detail(), now);
        } else if (outcome instanceof Outcome.Blocked blocked) {
            goesOn(work, blocked.reason(), now);
        } else if (outcome instanceof Outcome.NeedsOperator needs) {
            goesOn(work, needs.progress().detail(), now);
        } else if (outcome instanceof Outcome.LookFailed lost) {
            LOG.warnf(
                    "%s: checking step %s of run %s failed: %s",
                    work.run().cluster(), work.planned().id(), work.run().id(), firstLine(lost.reason()));
        } else {
            waits.remove(work.run().id());
            ended(work, outcome);
        }
    }

    private void goesOn(ClaimedStep work, String reason, Instant now) {
        LongWait wait = waits.compute(work.run().id(), (run, known) -> of(work.attempt(), known));
        if (wait.isToBeTold(now)) {
            waits.put(work.run().id(), wait.told(now));
            LOG.infof(
                    "%s: step %s (%s) of run %s has been running for %d s: %s",
                    work.run().cluster(),
                    work.planned().id(),
                    work.direction(),
                    work.run().id(),
                    wait.lasted(now).toSeconds(),
                    firstLine(reason));
        }
    }

    private static LongWait of(Attempt attempt, @Nullable LongWait known) {
        return known != null && known.since().equals(attempt.startedAt()) ? known : LongWait.since(attempt.startedAt());
    }

    private static void ended(ClaimedStep work, Outcome outcome) {
        if (outcome instanceof Outcome.Done done) {
            LOG.infof(
                    "%s: step %s (%s) of run %s done: %s",
                    work.run().cluster(),
                    work.planned().id(),
                    work.direction(),
                    work.run().id(),
                    done.evidence());
        } else if (outcome instanceof Outcome.Failed failed) {
            LOG.warnf(
                    "%s: step %s of run %s, attempt %d failed: %s",
                    work.run().cluster(),
                    work.planned().id(),
                    work.run().id(),
                    work.attempt().number(),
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
