package io.convoy.history.program;

import io.convoy.history.past.FreezeThen;
import io.convoy.history.past.Opening;
import io.convoy.history.past.ProgramThen;
import io.convoy.history.past.SubjectThen;
import io.convoy.history.past.WindowThen;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The windows and change freezes of the recorded program that apply to one cluster. */
public record OpenTimes(List<WindowThen> windows, List<FreezeThen> freezes) {

    public static OpenTimes of(ProgramThen program, SubjectThen subject) {
        return new OpenTimes(
                program.windows().stream()
                        .filter(window -> window.select().admits(subject))
                        .toList(),
                program.freezes().stream()
                        .filter(freeze -> freeze.select().admits(subject))
                        .toList());
    }

    /** Returns why the cluster may not be changed throughout the given period, or empty if it may. */
    public Optional<String> closed(Instant from, Duration length) {
        Instant to = from.plus(length);
        Optional<String> frozen = freezes.stream()
                .filter(freeze -> freeze.touches(from, to))
                .map(freeze -> "in freeze " + freeze.name())
                .findFirst();
        return frozen.or(() -> windows.isEmpty() ? Optional.empty() : outside(from, to));
    }

    /**
     * Checks that the period is covered by windows, following each opening to the next one that adjoins or overlaps it.
     */
    private Optional<String> outside(Instant from, Instant to) {
        Instant reached = from;
        do {
            Optional<Instant> end = openUntil(reached);
            if (end.isEmpty()) {
                return Optional.of(
                        reached.equals(from) ? "outside its windows" : "until after its window, which ends " + reached);
            }
            reached = end.get();
        } while (reached.isBefore(to));
        return Optional.empty();
    }

    private Optional<Instant> openUntil(Instant at) {
        return windows.stream()
                .flatMap(window -> window.schedule().at(at).stream())
                .map(Opening::to)
                .max(Comparator.naturalOrder());
    }
}
