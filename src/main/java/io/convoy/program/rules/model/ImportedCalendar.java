package io.convoy.program.rules.model;

import io.convoy.program.rules.selection.Selector;
import io.convoy.program.rules.windows.ChangeFreeze;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.rules.windows.Window;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The summary of an iCalendar file that was imported into the migration schedule.
 *
 * @param as {@code freeze} if its events forbid migration work, or {@code window} if they allow it
 * @param select the clusters that it applies to, or empty for all
 * @param events the number of occurrences, all of which lie between {@code from} and {@code until}
 */
public record ImportedCalendar(
        String name, String as, Optional<Selector> select, int events, Instant from, Instant until) {

    /** Returns all calendars that were imported into the migration program, sorted by name. */
    public static List<ImportedCalendar> listAll(Program program) {
        Stream<String> names = Stream.concat(
                program.freezes().stream().flatMap(freeze -> findCalendar(freeze).stream()),
                program.windows().stream().flatMap(window -> findCalendar(window).stream()));
        return names.collect(java.util.stream.Collectors.toCollection(TreeSet::new)).stream()
                .map(name -> summarise(program, name))
                .toList();
    }

    /**
     * Returns the name of the calendar from which a change freeze was imported. Convoy's first release did not store
     * that name, but called the freezes {@code NAME-1}, {@code NAME-2} and so on and gave each a time zone. For such an
     * import, the name is derived from the first freeze.
     */
    public static Optional<String> findCalendar(ChangeFreeze freeze) {
        boolean isFirstOfOldImport =
                freeze.name().matches(".+-1") && freeze.timeZone().isPresent();
        return freeze.calendar()
                .or(() -> isFirstOfOldImport
                        ? Optional.of(freeze.name().substring(0, freeze.name().length() - 2))
                        : Optional.empty());
    }

    /**
     * Returns the name of the calendar from which a maintenance window was imported. Convoy's first release did not
     * store that name, so a window that lists explicit periods ({@code spans}) is taken to come from a calendar with
     * the window's own name.
     */
    private static Optional<String> findCalendar(Window window) {
        return window.calendar().or(() -> Optional.of(window.name())
                .filter(name -> !window.spans().isEmpty()));
    }

    private static ImportedCalendar summarise(Program program, String name) {
        List<ChangeFreeze> freezes = program.freezes().stream()
                .filter(freeze -> Program.isFromCalendar(name, freeze))
                .toList();
        if (!freezes.isEmpty()) {
            return fromSpans(
                    name,
                    "freeze",
                    freezes.get(0).select(),
                    freezes.stream().map(ChangeFreeze::span).toList());
        }
        Window window = program.windows().stream()
                .filter(candidate -> Program.isFromCalendar(name, candidate))
                .findFirst()
                .orElseThrow();
        return fromSpans(name, "window", window.select(), window.openingsBetween(Instant.EPOCH, Instant.MAX));
    }

    private static ImportedCalendar fromSpans(
            String name, String importKind, Optional<Selector> select, List<Span> spans) {
        Instant from =
                spans.stream().map(Span::from).min(Comparator.naturalOrder()).orElseThrow();
        Instant until =
                spans.stream().map(Span::to).max(Comparator.naturalOrder()).orElseThrow();
        return new ImportedCalendar(name, importKind, select, spans.size(), from, until);
    }
}
