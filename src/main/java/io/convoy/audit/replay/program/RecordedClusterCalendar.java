package io.convoy.audit.replay.program;

import io.convoy.audit.replay.state.RecordedChangeFreeze;
import io.convoy.audit.replay.state.RecordedClusterAttributes;
import io.convoy.audit.replay.state.RecordedProgram;
import io.convoy.audit.replay.state.RecordedWindow;
import io.convoy.audit.replay.state.TimeInterval;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The maintenance windows and change freezes that apply to one cluster, according to the migration schedule recorded in
 * the audit log.
 *
 * @param isForCopy whether copy windows count
 */
public record RecordedClusterCalendar(
        List<RecordedWindow> windows, List<RecordedChangeFreeze> freezes, boolean isForCopy) {

    public static RecordedClusterCalendar of(
            RecordedProgram program, RecordedClusterAttributes cluster, boolean isForCopy) {
        return new RecordedClusterCalendar(
                program.windows().stream()
                        .filter(window -> window.selector().matches(cluster))
                        .toList(),
                program.freezes().stream()
                        .filter(freeze -> freeze.selector().matches(cluster))
                        .toList(),
                isForCopy);
    }

    /**
     * Returns a reason if any part of the given period lies in a change freeze or outside the cluster's maintenance
     * windows. The result is empty if the cluster may be changed during the whole period.
     */
    public Optional<String> findClosedReason(Instant from, Duration length) {
        Instant to = from.plus(length);
        Optional<String> freezeReason = freezes.stream()
                .filter(freeze -> freeze.overlaps(from, to))
                .map(freeze -> "in freeze " + freeze.name())
                .findFirst();
        return freezeReason.or(() -> windows.isEmpty() ? Optional.empty() : findWindowViolation(from, to));
    }

    /**
     * Returns a reason if the maintenance windows do not cover the whole period, or empty if they do. Windows that
     * adjoin or overlap count as one.
     */
    private Optional<String> findWindowViolation(Instant from, Instant to) {
        Instant coveredUntil = from;
        do {
            Optional<Instant> end = findWindowEnd(coveredUntil);
            if (end.isEmpty()) {
                return Optional.of(
                        coveredUntil.equals(from)
                                ? "outside its windows"
                                : "until after its window, which ends " + coveredUntil);
            }
            coveredUntil = end.get();
        } while (coveredUntil.isBefore(to));
        return Optional.empty();
    }

    private Optional<Instant> findWindowEnd(Instant at) {
        return windows.stream()
                .filter(window -> isForCopy || !window.isOnlyForCopies())
                .flatMap(window -> window.schedule().findOpeningAt(at).stream())
                .map(TimeInterval::to)
                .max(Comparator.naturalOrder());
    }
}
