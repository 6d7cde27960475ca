package io.convoy.history.program;

import io.convoy.history.past.RecordedChangeFreeze;
import io.convoy.history.past.RecordedClusterAttributes;
import io.convoy.history.past.RecordedProgram;
import io.convoy.history.past.RecordedWindow;
import io.convoy.history.past.TimeInterval;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The windows and change freezes of the recorded program that apply to one cluster. */
public record RecordedClusterCalendar(List<RecordedWindow> windows, List<RecordedChangeFreeze> freezes) {

    public static RecordedClusterCalendar of(RecordedProgram program, RecordedClusterAttributes cluster) {
        return new RecordedClusterCalendar(
                program.windows().stream()
                        .filter(window -> window.selector().matches(cluster))
                        .toList(),
                program.freezes().stream()
                        .filter(freeze -> freeze.selector().matches(cluster))
                        .toList());
    }

    /** Returns why the cluster may not be changed throughout the given period, or empty if it may. */
    public Optional<String> findClosedReason(Instant from, Duration length) {
        Instant to = from.plus(length);
        Optional<String> freezeReason = freezes.stream()
                .filter(freeze -> freeze.overlaps(from, to))
                .map(freeze -> "in freeze " + freeze.name())
                .findFirst();
        return freezeReason.or(() -> windows.isEmpty() ? Optional.empty() : findWindowViolation(from, to));
    }

    /**
     * Checks that the period is covered by windows, following each opening to the next one that adjoins or overlaps it.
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
                .flatMap(window -> window.schedule().findOpeningAt(at).stream())
                .map(TimeInterval::to)
                .max(Comparator.naturalOrder());
    }
}
