package io.convoy.audit.replay.rules;

import io.convoy.audit.replay.program.RecordedClusterCalendar;
import io.convoy.audit.replay.state.GracePeriods;
import io.convoy.audit.replay.state.HistoryEvent;
import io.convoy.audit.replay.state.RecordedClusterAttributes;
import io.convoy.audit.replay.state.RecordedDirection;
import io.convoy.audit.replay.state.RecordedDowntime;
import io.convoy.audit.replay.state.ReplayedRun;
import io.convoy.common.base.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Checks that runs and their steps, except undo steps, start inside a maintenance window and outside every change
 * freeze. An uninterruptible step must also fit into the rest of the window. Its length is taken as the longer of its
 * expected and P90 durations in the audit entry. A step that stops clients needs room for all steps until they
 * have started again, and those steps are exempt. A copy window counts only for a step that is recorded as a copy.
 */
final class ChangeWindowRule implements HistoryRule {

    /** The ratio of P90 to expected duration that is assumed if the audit entry records no P90. */
    private static final int DEFAULT_P90_FACTOR = 2;

    @Override
    public String name() {
        return "window";
    }

    @Override
    public List<String> findViolations(HistoryEvent event, ReplayState state) {
        if (state.program().windows().isEmpty() && state.program().freezes().isEmpty()) {
            return List.of();
        }
        if (event.hasAction(HistoryEvent.RUN_ADMITTED)) {
            return checkPeriod("starts", Duration.ZERO, RecordedClusterAttributes.of(event), event, state);
        }
        if (!event.hasAction(HistoryEvent.STEP_BEGUN) || event.direction() == RecordedDirection.BACK) {
            return List.of();
        }
        return state.findActiveRun(event)
                .filter(run -> !RecordedDowntime.isContinuedBy(event, run))
                .flatMap(ReplayedRun::admission)
                .map(ReplayedRun.RecordedAdmission::attributes)
                .filter(cluster -> state.program().findWaveOf(cluster).isPresent())
                .map(cluster -> checkPeriod(
                        "begins step " + event.detailText("step"), requiredDuration(event), cluster, event, state))
                .orElse(List.of());
    }

    /**
     * Returns how long the window must stay open for the step: zero if it can be interrupted. The audit details {@code
     * expected} and {@code longest} are its expected and P90 durations in seconds.
     */
    private static Duration requiredDuration(HistoryEvent event) {
        Optional<RecordedDowntime> downtime = RecordedDowntime.of(event);
        if (downtime.isPresent()) {
            return downtime.get().longest();
        }
        if (event.details().path("interruptible").asBoolean()) {
            return Duration.ZERO;
        }
        long expected = event.details().path("expected").asLong();
        long p90 = event.details().path("longest").asLong(expected * DEFAULT_P90_FACTOR);
        return Duration.ofSeconds(Math.max(expected, p90));
    }

    /**
     * Checks that the cluster's maintenance windows and change freezes allowed an activity of the given length. The
     * decision to start may precede its audit entry by up to {@code GracePeriods.DECISION}. A violation is therefore
     * reported only if a start was forbidden both at the entry's time and that much earlier.
     */
    private static List<String> checkPeriod(
            String activity,
            Duration length,
            RecordedClusterAttributes cluster,
            HistoryEvent event,
            ReplayState state) {
        boolean isCopy = event.details().path("copy").asBoolean()
                && RecordedDowntime.of(event).isEmpty();
        RecordedClusterCalendar calendar = RecordedClusterCalendar.of(state.program(), cluster, isCopy);
        Instant earliestDecisionTime = event.at().minus(GracePeriods.DECISION);
        Optional<String> closedReason = calendar.findClosedReason(event.at(), length);
        return closedReason
                .filter(reason ->
                        calendar.findClosedReason(earliestDecisionTime, length).isPresent())
                .map(reason -> activity
                        + (length.isZero() ? " " : ", which may take " + DurationText.format(length) + ", ")
                        + reason)
                .stream()
                .toList();
    }
}
