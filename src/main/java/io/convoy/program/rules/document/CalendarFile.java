package io.convoy.program.rules.document;

import biweekly.ICalendar;
import biweekly.component.VEvent;
import biweekly.property.RecurrenceId;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Refusal;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.selection.Selector;
import io.convoy.program.rules.windows.ChangeFreeze;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.rules.windows.Window;
import io.convoy.program.rules.windows.WindowWork;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Imports an iCalendar file (RFC 5545) either as change freezes, during which migrations must not proceed, or as one
 * maintenance window, during which they may. It expands all events, including recurring ones, from now until two years
 * ahead. Times without a zone use the zone that the caller passes. Cancelled occurrences are omitted, and moved ones
 * appear only at their new time.
 *
 * <p>An event that is marked as free time ({@code TRANSP}) still creates a freeze but opens no window, because working
 * at a forbidden time does more harm than waiting needlessly.
 */
public final class CalendarFile {

    /** How far ahead occurrences are expanded. The file must be imported again before this period ends. */
    public static final Duration IMPORT_HORIZON = Duration.ofDays(731);

    private static final int MAX_OCCURRENCES = 5_000;

    private final String name;
    private final Optional<Selector> selector;
    private final ZoneId zone;
    private final List<Occurrence> occurrences;

    /**
     * One occurrence of an event.
     *
     * @param busy false if the event is marked as free time
     * @param days the first and last day, for an all-day event
     */
    private record Occurrence(String summary, boolean busy, Span span, Optional<DayRange> days) {}

    private record DayRange(LocalDate first, LocalDate last) {}

    private CalendarFile(String name, Optional<Selector> selector, ZoneId zone, List<Occurrence> occurrences) {
        this.name = name;
        this.selector = selector;
        this.zone = zone;
        this.occurrences = occurrences;
    }

    /** Parses a calendar, and rejects text that is not iCalendar or has no future event. */
    public static CalendarFile parse(String text, String name, Optional<Selector> selector, ZoneId zone, Instant now) {
        ProgramSerializer.checkLength(text);
        RecurrenceRuleValidator.validate(text);

        CalendarFile file = new CalendarFile(name, selector, zone, new ArrayList<>());
        try {
            findActiveEvents(CalendarParser.parse(text), zone).forEach(event -> file.addOccurrences(event, now));
        } catch (AssertionError e) {
            // The library reports a month that does not exist in this way, in events and in time zones.
            throw Refusal.invalid(
                    "The calendar has a DTSTART or RRULE with a date that does not exist; nothing was changed",
                    List.of());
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
     * moved or cancelled, also by another of the file's calendars.
     */
    private static List<CalendarEvent> findActiveEvents(List<ICalendar> calendars, ZoneId zone) {
        Map<String, ExcludedOccurrences> overriddenByUid = new HashMap<>();
        Set<VEvent> latest = Collections.newSetFromMap(new IdentityHashMap<>());
        latest.addAll(keepLatestVersions(calendars.stream()
                .flatMap(calendar -> calendar.getEvents().stream())
                .toList()));
        List<CalendarEvent> events = new ArrayList<>();
        for (ICalendar calendar : calendars) {
            CalendarTimeResolver timeResolver = new CalendarTimeResolver(calendar, zone);
            boolean allCancelled =
                    calendar.getMethod() != null && calendar.getMethod().isCancel();
            for (VEvent source : calendar.getEvents()) {
                ExcludedOccurrences overridden =
                        overriddenByUid.computeIfAbsent(uidOf(source), uid -> new ExcludedOccurrences());
                RecurrenceId recurrenceId = source.getRecurrenceId();
                if (recurrenceId != null && recurrenceId.getValue() != null) {
                    overridden.add(recurrenceId, recurrenceId.getValue(), timeResolver);
                }
                if (latest.contains(source) && !allCancelled && !isCancelled(source)) {
                    events.add(CalendarEvent.of(
                            source, timeResolver, recurrenceId == null ? overridden : new ExcludedOccurrences()));
                }
            }
        }
        return events;
    }

    /**
     * Drops outdated versions of events, which a merged file may contain. If several events with one UID share the
     * highest sequence number, all are kept, because some calendar applications give every event the same UID.
     */
    private static List<VEvent> keepLatestVersions(List<VEvent> events) {
        Map<String, Integer> maxSequences = new HashMap<>();
        events.forEach(event -> maxSequences.merge(versionKeyOf(event), sequenceOf(event), Math::max));
        return events.stream()
                .filter(event -> uidOf(event).isEmpty()
                        || sequenceOf(event) == maxSequences.getOrDefault(versionKeyOf(event), 0))
                .toList();
    }

    private static String versionKeyOf(VEvent event) {
        return uidOf(event) + " " + event.getRecurrenceId();
    }

    private static int sequenceOf(VEvent event) {
        Integer sequence =
                event.getSequence() == null ? null : event.getSequence().getValue();
        return sequence == null ? 0 : sequence;
    }

    private static boolean isCancelled(VEvent event) {
        return event.getStatus() != null && event.getStatus().isCancelled();
    }

    private static String uidOf(VEvent event) {
        return event.getUid() == null ? "" : String.valueOf(event.getUid().getValue());
    }

    private void addOccurrences(CalendarEvent event, Instant now) {
        boolean busy = event.isBusy();
        List<Span> periods = event.listPeriods();
        Set<Instant> periodStarts = periods.stream().map(Span::from).collect(Collectors.toSet());
        List<Occurrence> candidates = new ArrayList<>();
        event.listStartTimes(now.plus(IMPORT_HORIZON)).stream()
                .map(startTime -> toOccurrence(event, startTime, busy))
                .filter(occurrence -> !periodStarts.contains(occurrence.span().from()))
                .forEach(candidates::add);
        periods.forEach(period -> candidates.add(new Occurrence(event.summary(), busy, period, Optional.empty())));
        for (Occurrence occurrence : candidates) {
            boolean withinHorizon = occurrence.span().to().isAfter(now)
                    && !occurrence.span().from().isAfter(now.plus(IMPORT_HORIZON));
            if (withinHorizon && !occurrence.span().isEmpty()) {
                occurrences.add(occurrence);
            }
            if (occurrences.size() > MAX_OCCURRENCES) {
                throw Refusal.invalid(
                        "The calendar has more than " + MAX_OCCURRENCES + " events within two years", List.of());
            }
        }
    }

    private Occurrence toOccurrence(CalendarEvent event, LocalDateTime startTime, boolean busy) {
        if (!event.isAllDay()) {
            Span span = new Span(event.toInstant(startTime), event.endOf(startTime));
            return new Occurrence(event.summary(), busy, span, Optional.empty());
        }
        LocalDate first = startTime.toLocalDate();
        LocalDate dayAfter = first.plusDays(event.lengthInDays());
        Span span = new Span(
                first.atStartOfDay(zone).toInstant(),
                dayAfter.atStartOfDay(zone).toInstant());
        return new Occurrence(event.summary(), busy, span, Optional.of(new DayRange(first, dayAfter.minusDays(1))));
    }

    /**
     * Returns a copy of the migration schedule with each occurrence added as a change freeze, replacing an earlier
     * import of the same name.
     */
    public Program importAsFreezes(Program program) {
        Program baseProgram = program.withoutCalendar(name);
        List<ChangeFreeze> freezes = new ArrayList<>(baseProgram.freezes());
        IntStream.range(0, occurrences.size()).forEach(i -> freezes.add(toFreeze(i)));
        return baseProgram.withWindowsAndFreezes(baseProgram.windows(), freezes);
    }

    /**
     * Returns a copy of the migration schedule with one maintenance window that is open during these events, replacing
     * an earlier import of the same name.
     */
    public Program importAsWindow(Program program) {
        Program baseProgram = program.withoutCalendar(name);
        List<Window> windows = new ArrayList<>(baseProgram.windows());
        List<String> spans = occurrences.stream()
                .filter(Occurrence::busy)
                .flatMap(occurrence -> splitIntoUtcSpans(occurrence.span()))
                .limit(MAX_OCCURRENCES + 1)
                .toList();
        if (spans.isEmpty()) {
            throw Refusal.invalid(
                    "All events of the calendar are marked as free time (TRANSP): no window was created", List.of());
        }
        if (spans.size() > MAX_OCCURRENCES) {
            throw Refusal.invalid("The calendar's events last so long that no window can hold them", List.of());
        }
        // A calendar that is imported again must not turn a copy window into one for cutovers.
        Optional<WindowWork> work = program.extractCalendar(name).windows().stream()
                .flatMap(window -> window.work().stream())
                .findFirst();
        windows.add(Window.ofSpans(name, selector, Window.DEFAULT_ZONE, spans, work));
        return baseProgram.withWindowsAndFreezes(windows, baseProgram.freezes());
    }

    /**
     * Formats a period as {@code start/end} in UTC, where local times are unambiguous. A period longer than {@code
     * Window.MAX_LENGTH} is split into adjacent pieces.
     */
    private static Stream<String> splitIntoUtcSpans(Span span) {
        return Stream.iterate(span.from(), from -> from.isBefore(span.to()), from -> from.plus(Window.MAX_LENGTH))
                .map(from ->
                        toUtcDateTime(from) + "/" + toUtcDateTime(earlierOf(from.plus(Window.MAX_LENGTH), span.to())));
    }

    private static Instant earlierOf(Instant first, Instant second) {
        return first.isBefore(second) ? first : second;
    }

    private static LocalDateTime toUtcDateTime(Instant instant) {
        return LocalDateTime.ofInstant(instant, Window.DEFAULT_ZONE);
    }

    private ChangeFreeze toFreeze(int index) {
        Occurrence occurrence = occurrences.get(index);
        Optional<DayRange> days = occurrence.days();
        return new ChangeFreeze(
                name + "-" + (index + 1),
                selector,
                Optional.of(days.isPresent() ? zone : Window.DEFAULT_ZONE),
                days.map(range -> range.first().toString())
                        .orElseGet(() -> toUtcDateTime(occurrence.span().from()).toString()),
                days.map(range -> range.last().toString())
                        .orElseGet(() -> toUtcDateTime(occurrence.span().to()).toString()),
                Optional.of(occurrence.summary()).filter(summary -> !summary.isBlank()),
                Optional.of(name));
    }
}
