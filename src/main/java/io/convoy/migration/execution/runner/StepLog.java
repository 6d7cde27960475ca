package io.convoy.migration.execution.runner;

import io.convoy.common.base.RunId;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.store.RunLogLine;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Writes the log lines that say how steps end, and what long-running steps are waiting for. */
final class StepLog {

    private static final Logger LOG = Logger.getLogger(StepLog.class);

    private final Map<RunId, WaitLogBackoff> backoffs = new ConcurrentHashMap<>();

    /** Returns the line for an outcome. A wait gets one only at growing intervals. */
    Optional<RunLogLine> describeOutcome(ClaimedStep claimedStep, Outcome outcome, Instant now) {
        return describe(claimedStep, outcome, now)
                .map(message -> message + describeCodes(claimedStep, outcome))
                .map(message -> new RunLogLine(
                        now,
                        claimedStep.run().cluster(),
                        claimedStep.run().id(),
                        claimedStep.plannedStep().id(),
                        outcome instanceof Outcome.PollFailed || outcome instanceof Outcome.Failed,
                        message));
    }

    private static String describeCodes(ClaimedStep claimedStep, Outcome outcome) {
        List<String> codes = Stream.concat(
                        outcome.conditions().stream(),
                        claimedStep.run().conditions().listFrom(RunConditions.Source.WATCHERS).stream())
                .map(Condition::code)
                .distinct()
                .toList();
        return codes.isEmpty() ? "" : " " + codes;
    }

    static void writeToServerLog(RunLogLine line) {
        LOG.logf(line.isWarning() ? Logger.Level.WARN : Logger.Level.INFO, "%s: %s", line.cluster(), line.message());
    }

    private Optional<String> describe(ClaimedStep claimedStep, Outcome outcome, Instant now) {
        if (outcome instanceof Outcome.Waiting waiting) {
            return describeWaitIfDue(claimedStep, waiting.progress().detail(), now);
        }
        if (outcome instanceof Outcome.Blocked blocked) {
            return describeWaitIfDue(claimedStep, blocked.reason(), now);
        }
        if (outcome instanceof Outcome.NeedsOperator needsOperator) {
            return describeWaitIfDue(claimedStep, needsOperator.progress().detail(), now);
        }
        if (outcome instanceof Outcome.PollFailed pollFailure) {
            return Optional.of("checking step %s of run %s failed: %s"
                    .formatted(
                            claimedStep.plannedStep().id(), claimedStep.run().id(), firstLine(pollFailure.reason())));
        }
        backoffs.remove(claimedStep.run().id());
        return describeEnd(claimedStep, outcome);
    }

    private Optional<String> describeWaitIfDue(ClaimedStep claimedStep, String reason, Instant now) {
        WaitLogBackoff backoff = backoffs.compute(
                claimedStep.run().id(), (run, existing) -> backoffFor(claimedStep.attempt(), existing));
        if (!backoff.isLogDue(now)) {
            return Optional.empty();
        }
        backoffs.put(claimedStep.run().id(), backoff.afterLogging(now));
        return Optional.of("%s has been running for %s s: %s"
                .formatted(describeStep(claimedStep), backoff.elapsed(now).toSeconds(), firstLine(reason)));
    }

    private static WaitLogBackoff backoffFor(Attempt attempt, @Nullable WaitLogBackoff existing) {
        return existing != null && existing.startedAt().equals(attempt.startedAt())
                ? existing
                : WaitLogBackoff.startingAt(attempt.startedAt());
    }

    private static Optional<String> describeEnd(ClaimedStep claimedStep, Outcome outcome) {
        if (outcome instanceof Outcome.Done done) {
            return Optional.of(describeStep(claimedStep) + " done: " + done.evidence());
        }
        if (outcome instanceof Outcome.Failed failed) {
            return Optional.of("step %s of run %s, attempt %s failed: %s"
                    .formatted(
                            claimedStep.plannedStep().id(),
                            claimedStep.run().id(),
                            claimedStep.attempt().number(),
                            firstLine(failed.reason())));
        }
        return Optional.empty();
    }

    private static String describeStep(ClaimedStep claimedStep) {
        return "step %s (%s) of run %s"
                .formatted(
                        claimedStep.plannedStep().id(),
                        claimedStep.direction(),
                        claimedStep.run().id());
    }

    /**
     * Returns the first line of a reason. Further lines quote external systems and may contain data that must not be
     * logged.
     */
    private static String firstLine(String reason) {
        return reason.lines().findFirst().orElse("");
    }
}
