package io.convoy.program.form;

import biweekly.ICalendar;
import biweekly.component.VEvent;
import biweekly.property.RecurrenceId;
import io.convoy.base.DurationText;
import io.convoy.base.Refusal;
import io.convoy.program.model.Program;
import io.convoy.program.selection.Selector;
import io.convoy.program.times.Freeze;
import io.convoy.program.times.Span;
import io.convoy.program.times.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Imports an iCalendar file (RFC 5545) as change freezes or as one window. It expands all events, including recurring
 * ones, from now until two years ahead. Times without a zone use the zone of the calendar's owner. Cancelled
 * occurrences are omitted, and moved ones appear only at their new time.
 *
 * <p>An event that is marked as free time still creates a freeze but opens no window, because a missing freeze costs
 * more than a superfluous one.
 */
public final class CalendarFile {

    /** How far ahead occurrences are expanded. The file must be imported again before this period ends. */
    public static final Duration AHEAD = Duration.ofDays(731);

    private static final int MOST = 5_000;

    private final String name;
    private final Optional<Selector> select;
    private final ZoneId zone;
    private final List<Occurrence> occurrences;

    /**
     * One occurrence of an event.
     *
     * @param days the first and last day, for an all-day event
     */
    private record Occurrence(String summary, boolean busy, Span span, Optional<Days> days) {}

    private record Days(LocalDate first, LocalDate last) {}

    private CalendarFile(String name, Optional<Selector> select, ZoneId zone, List<Occurrence> occurrences) {
        this.name = name;
        this.select = select;
        this.zone = zone;
        this.occurrences = occurrences;
    }

    /** Parses a calendar, and rejects text that is not iCalendar or has no future event. */
    public static CalendarFile read(String text, String name, Optional<Selector> select, ZoneId zone, Instant now) {
        ProgramForm.checkLength(text);
        CalendarRules.check(text);
        List<ICalendar> calendars = CalendarText.read(text);
        CalendarFile file = new CalendarFile(name, select, zone, new ArrayList<>());
        for (ICalendar calendar : calendars) {
            events(calendar, new CalendarTimes(calendar, zone))
                    .forEach((event, source) -> file.add(event, source, now));
        }
        file.occurrences.sort(
                Comparator.comparing(occurrence -> occurrence.span().from()));
        if (file.occurrences.isEmpty()) {
            throw Refusal.invalid(
                    "The calendar has no event after " + DurationText.formatInstant(now) + "; nothing was changed",
                    List.of());
        }
        return file;
    }

    /**
     * Returns the events that are not cancelled. Each recurring event excludes the occurrences that were individually
     * moved or cancelled.
     */
    private static Map<CalendarEvent, VEvent> events(ICalendar calendar, CalendarTimes times) {
        Map<String, LeftOut> moved = new HashMap<>();
        for (VEvent source : calendar.getEvents()) {
            RecurrenceId from = source.getRecurrenceId();
            if (from != null && from.getValue() != null) {
                moved.computeIfAbsent(uid(source), uid -> new LeftOut(times)).add(from, from.getValue());
            }
        }
        Map<CalendarEvent, VEvent> events = new LinkedHashMap<>();
        boolean allCancelled =
                calendar.getMethod() != null && calendar.getMethod().isCancel();
        for (VEvent source : latest(calendar.getEvents())) {
            if (!allCancelled && !isCancelled(source)) {
                LeftOut others = source.getRecurrenceId() == null ? moved.get(uid(source)) : null;
                CalendarEvent.of(source, times, others == null ? new LeftOut(times) : others)
                        .ifPresent(event -> events.put(event, source));
            }
        }
        return events;
    }

    /**
     * Drops outdated versions of events, which a merged file may contain. All events with the highest sequence number
     * are kept, because some programs give every event the same UID.
     */
    private static List<VEvent> latest(List<VEvent> events) {
        Map<String, Integer> latest = new HashMap<>();
        events.forEach(event -> latest.merge(key(event), sequence(event), Math::max));
        return events.stream()
                .filter(event -> uid(event).isEmpty() || sequence(event) == latest.getOrDefault(key(event), 0))
                .toList();
    }

    private static String key(VEvent event) {
        return uid(event) + " " + event.getRecurrenceId();
    }

    private static int sequence(VEvent event) {
        Integer sequence =
                event.getSequence() == null ? null : event.getSequence().getValue();
        return sequence == null ? 0 : sequence;
    }

    private static boolean isCancelled(VEvent event) {
        return event.getStatus() != null && event.getStatus().isCancelled();
    }

    private static String uid(VEvent event) {
        return event.getUid() == null ? "" : String.valueOf(event.getUid().getValue());
    }

    private void add(CalendarEvent event, VEvent source, Instant now) {
        boolean busy =
                source.getTransparency() == null || !source.getTransparency().isTransparent();
        for (LocalDateTime begin : event.begins(now.plus(AHEAD))) {
            Occurrence occurrence = occurrence(event, begin, busy);
            boolean ahead = occurrence.span().to().isAfter(now)
                    && !occurrence.span().from().isAfter(now.plus(AHEAD));
            if (ahead && !occurrence.span().isEmpty()) {
                occurrences.add(occurrence);
            }
            if (occurrences.size() > MOST) {
                throw Refusal.invalid("The calendar has more than " + MOST + " events within two years", List.of());
            }
        }
    }

    private Occurrence occurrence(CalendarEvent event, LocalDateTime begin, boolean busy) {
        if (!event.lastsWholeDays()) {
            Span span = new Span(event.at(begin), event.end(begin));
            return new Occurrence(event.summary(), busy, span, Optional.empty());
        }
        LocalDate first = begin.toLocalDate();
        LocalDate after = first.plusDays(event.days());
        Span span = new Span(
                first.atStartOfDay(zone).toInstant(), after.atStartOfDay(zone).toInstant());
        return new Occurrence(event.summary(), busy, span, Optional.of(new Days(first, after.minusDays(1))));
    }

    /** Returns the program with these events as freezes, replacing an earlier import of the same name. */
    public Program asFreezes(Program program) {
        Program others = program.withoutCalendar(name);
        List<Freeze> freezes = new ArrayList<>(others.freezes());
        IntStream.range(0, occurrences.size()).forEach(i -> freezes.add(freeze(i)));
        return others.with(others.windows(), freezes);
    }

    /** Returns the program with these events as one window, replacing an earlier import of the same name. */
    public Program asWindow(Program program) {
        Program others = program.withoutCalendar(name);
        List<Window> windows = new ArrayList<>(others.windows());
        List<String> spans = occurrences.stream()
                .filter(Occurrence::busy)
                .flatMap(occurrence -> pieces(occurrence.span()))
                .limit(MOST + 1)
                .toList();
        if (spans.isEmpty()) {
            throw Refusal.invalid(
                    "All events of the calendar are marked as free time (TRANSP): no window was created", List.of());
        }
        if (spans.size() > MOST) {
            throw Refusal.invalid("The calendar's events last so long that no window can hold them", List.of());
        }
        windows.add(Window.ofSpans(name, select, Window.UNSAID, spans));
        return others.with(windows, others.freezes());
    }

    /**
     * Formats a span in UTC, where local times are unambiguous. A span that is too long for a window is split into
     * adjacent pieces.
     */
    private static Stream<String> pieces(Span span) {
        return Stream.iterate(span.from(), from -> from.isBefore(span.to()), from -> from.plus(Window.LONGEST))
                .map(from -> utc(from) + "/" + utc(earlier(from.plus(Window.LONGEST), span.to())));
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static LocalDateTime utc(Instant instant) {
        return LocalDateTime.ofInstant(instant, Window.UNSAID);
    }

    private Freeze freeze(int number) {
        Occurrence occurrence = occurrences.get(number);
        Optional<Days> days = occurrence.days();
        return new Freeze(
                name + "-" + (number + 1),
                select,
                Optional.of(days.isPresent() ? zone : Window.UNSAID),
                days.map(known -> known.first().toString())
                        .orElseGet(() -> utc(occurrence.span().from()).toString()),
                days.map(known -> known.last().toString())
                        .orElseGet(() -> utc(occurrence.span().to()).toString()),
                Optional.of(occurrence.summary()).filter(summary -> !summary.isBlank()),
                Optional.of(name));
    }
}
