package io.convoy.program.model;

import io.convoy.program.selection.Selector;
import io.convoy.program.times.Freeze;
import io.convoy.program.times.Span;
import io.convoy.program.times.Window;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A calendar whose events are in the program.
 *
 * @param as {@code freeze} or {@code window}
 * @param select for which clusters; absent for all
 * @param events how many times it holds, and those are all between {@code from} and {@code until}
 */
public record ImportedCalendar(
        String name, String as, Optional<Selector> select, int events, Instant from, Instant until) {

    /** All of a program, by their names. */
    public static List<ImportedCalendar> of(Program program) {
        Stream<String> names = Stream.concat(
                program.freezes().stream().flatMap(freeze -> findCalendar(freeze).stream()),
                program.windows().stream().flatMap(window -> findCalendar(window).stream()));
        return names.collect(java.util.stream.Collectors.toCollection(TreeSet::new)).stream()
                .map(name -> of(program, name))
                .toList();
    }

    /** The first release did not mark a calendar's freezes. It numbered them from 1 and gave each a time zone. */
    private static Optional<String> findCalendar(Freeze freeze) {
        boolean isFirstOfOldImport =
                freeze.name().matches(".+-1") && freeze.timeZone().isPresent();
        return freeze.calendar()
                .or(() -> isFirstOfOldImport
                        ? Optional.of(freeze.name().substring(0, freeze.name().length() - 2))
                        : Optional.empty());
    }

    /** The first release did not mark a calendar's window. It named it after the calendar and listed its spans. */
    private static Optional<String> findCalendar(Window window) {
        return window.calendar().or(() -> Optional.of(window.name())
                .filter(name -> !window.spans().isEmpty()));
    }

    private static ImportedCalendar of(Program program, String name) {
        List<Freeze> freezes = program.freezes().stream()
                .filter(freeze -> Program.isOf(name, freeze))
                .toList();
        if (!freezes.isEmpty()) {
            return of(
                    name,
                    "freeze",
                    freezes.get(0).select(),
                    freezes.stream().map(Freeze::span).toList());
        }
        Window window = program.windows().stream()
                .filter(one -> Program.isOf(name, one))
                .findFirst()
                .orElseThrow();
        return of(name, "window", window.select(), window.openings(Instant.EPOCH, Instant.MAX));
    }

    private static ImportedCalendar of(String name, String as, Optional<Selector> select, List<Span> spans) {
        Instant from =
                spans.stream().map(Span::from).min(Comparator.naturalOrder()).orElseThrow();
        Instant until =
                spans.stream().map(Span::to).max(Comparator.naturalOrder()).orElseThrow();
        return new ImportedCalendar(name, as, select, spans.size(), from, until);
    }
}
