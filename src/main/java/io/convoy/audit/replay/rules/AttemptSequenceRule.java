package io.convoy.audit.replay.rules;

import io.convoy.audit.replay.state.HistoryEvent;
import io.convoy.audit.replay.state.RecordedDirection;
import io.convoy.audit.replay.state.ReplayedAttempts;
import io.convoy.audit.replay.state.ReplayedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks in the audit log that each attempt at a migration step starts once and ends at most once, that a step
 * completes at most once unless its downtime is cancelled, and that a run executes one step at a time.
 */
final class AttemptSequenceRule implements HistoryRule {

    /**
     * The audit actions that end an attempt. {@code step.limit} means that the step exceeded its time limit. An action
     * gets the suffix {@code .last} if it also ends the run.
     */
    private static final Set<String> END_ACTIONS = Set.of(
            "step.done",
            "step.undone",
            "step.failed",
            "step.gave-up",
            "step.limit",
            "downtime.cancelled",
            "downtime.clients-returned");

    @Override
    public String name() {
        return "once";
    }

    @Override
    public List<String> findViolations(HistoryEvent event, ReplayState state) {
        Optional<ReplayedRun> run = state.findActiveRun(event);
        if (event.hasAction(HistoryEvent.STEP_BEGUN)) {
            return run.map(activeRun -> checkStart(event, activeRun)).orElse(List.of());
        }
        String endAction = event.action().endsWith(HistoryEvent.LAST_SUFFIX)
                ? event.action().substring(0, event.action().length() - HistoryEvent.LAST_SUFFIX.length())
                : event.action();
        return END_ACTIONS.contains(endAction)
                ? run.map(activeRun -> checkEnd(event, activeRun, endAction))
                        .orElseGet(() -> describeInactiveRun(event))
                : List.of();
    }

    private static List<String> checkStart(HistoryEvent event, ReplayedRun run) {
        ReplayedAttempts attempts = run.attemptsAt(event.detailText("step"), event.direction());
        long attempt = event.details().path("attempt").asLong();
        String messagePrefix = "attempt " + attempt + " at step " + attempts.step()
                + (attempts.direction() == RecordedDirection.BACK ? " during the rollback " : " ");
        List<String> violations = new ArrayList<>();
        if (attempt <= attempts.lastAttemptNumber()) {
            violations.add(messagePrefix + "is begun a second time");
        } else if (attempt != attempts.lastAttemptNumber() + 1) {
            violations.add(messagePrefix + "is begun, and the one before is number " + attempts.lastAttemptNumber());
        }
        if (attempt > attempts.lastAttemptNumber() && attempts.isOpen()) {
            violations.add(messagePrefix + "is begun before attempt " + attempts.lastAttemptNumber() + " has ended");
        }
        attempts.completedBy()
                .ifPresent(completedBy ->
                        violations.add(messagePrefix + "is begun although the step was done by " + completedBy));
        run.findOtherOpenStep(attempts)
                .ifPresent(
                        other -> violations.add(messagePrefix + "is begun before step " + other.step() + " has ended"));
        run.rollbackStartedBy()
                .filter(rollbackEntry -> event.direction() == RecordedDirection.FORWARD)
                .ifPresent(rollbackEntry -> violations.add(
                        messagePrefix + "is begun although its run's rollback was started by " + rollbackEntry));
        return violations;
    }

    private static List<String> checkEnd(HistoryEvent event, ReplayedRun run, String endAction) {
        String step = event.detailText("step");
        ReplayedAttempts attempts =
                switch (endAction) {
                    case "step.done" -> run.attemptsAt(step, RecordedDirection.FORWARD);
                    case "step.undone" -> run.attemptsAt(step, RecordedDirection.BACK);
                    default -> run.currentAttemptsAt(step);
                };
        return attempts.isOpen()
                ? List.of()
                : List.of(endAction + " of step " + step + ", of which no attempt is under way");
    }

    private static List<String> describeInactiveRun(HistoryEvent event) {
        return List.of(event.action() + " of step " + event.detailText("step") + " by run " + event.runId()
                + ", which is not under way");
    }
}
