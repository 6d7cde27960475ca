package io.convoy.program.form;

import biweekly.component.VEvent;
import biweekly.property.DateEnd;
import biweekly.property.DateStart;
import biweekly.property.ExceptionDates;
import biweekly.property.RecurrenceDates;
import biweekly.util.DateTimeComponents;
import biweekly.util.ICalDate;
import biweekly.util.Recurrence;
import io.convoy.base.Refusal;
import io.convoy.program.times.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Date;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;

/**
 * One event of an iCalendar file and its occurrences (RFC 5545, 3.8.5). The recurrence rule is expanded in the event's
 * local time, so that an event at 10:00 stays at 10:00 across daylight saving changes. Each local time is converted to
 * an instant afterwards.
 */
final class CalendarEvent {

    /** The maximum number of recurrences to expand, which allows a daily event for 270 years. */
    private static final int MAX_RECURRENCES = 100_000;

    private static final TimeZone UTC_ZONE = TimeZone.getTimeZone(ZoneOffset.UTC);

    private final VEvent event;
    private final DateStart start;
    private final CalendarTimeResolver timeResolver;
    private final CalendarTimeResolver.LocalTimeConverter converter;
    /** The occurrences that another event with a {@code RECURRENCE-ID} moves or cancels. */
    private final ExcludedOccurrences overridden;
    /** The occurrences that this event's {@code EXDATE} properties remove. */
    private final ExcludedOccurrences excluded;

    private CalendarEvent(
            VEvent event, DateStart start, CalendarTimeResolver timeResolver, ExcludedOccurrences overridden) {
        this.event = event;
        this.start = start;
        this.timeResolver = timeResolver;
        this.converter = timeResolver.converterFor(start, start.getValue());
        this.overridden = overridden;
        this.excluded = new ExcludedOccurrences(timeResolver);
        for (ExceptionDates dates : event.getExceptionDates()) {
            dates.getValues().forEach(date -> excluded.add(dates, date));
        }
    }

    /** Wraps an event, or returns empty if it has no start. */
    static Optional<CalendarEvent> of(VEvent event, CalendarTimeResolver timeResolver, ExcludedOccurrences overridden) {
        DateStart start = event.getDateStart();
        return start == null || start.getValue() == null
                ? Optional.empty()
                : Optional.of(new CalendarEvent(event, start, timeResolver, overridden));
    }

    boolean isAllDay() {
        return !start.getValue().hasTime();
    }

    String summary() {
        return event.getSummary() == null
                ? ""
                : String.valueOf(event.getSummary().getValue());
    }

    /**
     * Returns the local start times of all occurrences that are not excluded, expanding the rule up to the given
     * instant.
     */
    List<LocalDateTime> listStartTimes(Instant until) {
        Set<LocalDateTime> startTimes = new TreeSet<>();
        startTimes.add(CalendarTimeResolver.toLocalDateTime(start.getValue()));
        if (event.getRecurrenceRule() != null && event.getRecurrenceRule().getValue() != null) {
            addRecurrences(event.getRecurrenceRule().getValue(), until, startTimes);
        }
        for (RecurrenceDates dates : event.getRecurrenceDates()) {
            dates.getDates().forEach(date -> startTimes.add(toEventLocalTime(dates, date)));
        }
        return startTimes.stream().filter(this::isNotExcluded).toList();
    }

    /** Returns the occurrences that {@code RDATE} gives as periods, each with its own length. */
    List<Span> listPeriods() {
        List<Span> spans = new ArrayList<>();
        for (RecurrenceDates dates : event.getRecurrenceDates()) {
            dates.getPeriods().stream()
                    .filter(period -> isNotExcluded(toEventLocalTime(dates, period.getStartDate())))
                    .forEach(period -> spans.add(toSpan(dates, period)));
        }
        return spans;
    }

    private Span toSpan(RecurrenceDates property, biweekly.util.Period period) {
        Instant from = timeResolver.resolveInstant(property, period.getStartDate());
        Instant to = period.getEndDate() == null
                ? from.plusMillis(period.getDuration().toMillis())
                : timeResolver.resolveInstant(property, period.getEndDate());
        if (to.isBefore(from)) {
            throw Refusal.invalid(
                    "A period of the calendar's event '" + summary() + "' ends before it begins, at " + from
                            + "; nothing was changed",
                    List.of());
        }
        return new Span(from, to);
    }

    Instant toInstant(LocalDateTime startTime) {
        return converter.toInstant(startTime);
    }

    private boolean isNotExcluded(LocalDateTime startTime) {
        if (isAllDay()) {
            return !excluded.containsWholeDay(startTime.toLocalDate())
                    && !overridden.containsWholeDay(startTime.toLocalDate());
        }
        Instant instant = toInstant(startTime);
        return !excluded.contains(startTime.toLocalDate(), instant)
                && !overridden.contains(startTime.toLocalDate(), instant);
    }

    /**
     * Adds the start times that the rule produces. Local times are passed to the library as if they were UTC, so the
     * rule's {@code UNTIL} is removed and applied here instead, in the event's real zone.
     */
    private void addRecurrences(Recurrence rule, Instant until, Set<LocalDateTime> startTimes) {
        ICalDate ruleEnd = rule.getUntil();
        Recurrence unboundedRule =
                new Recurrence.Builder(rule).until((ICalDate) null).build();
        Iterator<Date> dates = unboundedRule.getDateIterator(asUtcDate(start.getValue()), UTC_ZONE);
        for (int iterations = 0; dates.hasNext(); iterations++) {
            if (iterations > MAX_RECURRENCES) {
                throw Refusal.invalid(
                        "The calendar's event '" + summary() + "' has recurred more than " + MAX_RECURRENCES
                                + " times until now: give it a later start",
                        List.of());
            }
            LocalDateTime startTime = LocalDateTime.ofInstant(dates.next().toInstant(), ZoneOffset.UTC);
            if (toInstant(startTime).isAfter(until) || (ruleEnd != null && isAfterRuleEnd(startTime, ruleEnd))) {
                return;
            }
            startTimes.add(startTime);
        }
    }

    private boolean isAfterRuleEnd(LocalDateTime startTime, ICalDate ruleEnd) {
        if (!ruleEnd.hasTime() || isAllDay()) {
            return startTime.toLocalDate().isAfter(CalendarTimeResolver.toLocalDate(ruleEnd));
        }
        return toInstant(startTime).isAfter(timeResolver.resolveInstant(start, ruleEnd));
    }

    private LocalDateTime toEventLocalTime(RecurrenceDates property, ICalDate date) {
        LocalDateTime localTime = CalendarTimeResolver.toLocalDateTime(date);
        Instant instant = timeResolver.resolveInstant(property, date);
        // An RDATE may be written in another zone than the event's start. Shift it by the offset between the two zones,
        // which is usually zero.
        Duration offset = date.hasTime() ? Duration.between(toInstant(localTime), instant) : Duration.ZERO;
        return localTime.plus(offset);
    }

    private static ICalDate asUtcDate(ICalDate date) {
        LocalDateTime localTime = CalendarTimeResolver.toLocalDateTime(date);
        DateTimeComponents parts = new DateTimeComponents(
                localTime.getYear(),
                localTime.getMonthValue(),
                localTime.getDayOfMonth(),
                localTime.getHour(),
                localTime.getMinute(),
                localTime.getSecond(),
                true);
        return new ICalDate(Date.from(localTime.toInstant(ZoneOffset.UTC)), parts, date.hasTime());
    }

    /** Returns the number of days that an all-day event lasts. An event without an end lasts one day. */
    long lengthInDays() {
        DateEnd end = event.getDateEnd();
        if (end != null && end.getValue() != null) {
            return Math.max(
                    1,
                    CalendarTimeResolver.toLocalDate(end.getValue()).toEpochDay()
                            - CalendarTimeResolver.toLocalDate(start.getValue()).toEpochDay());
        }
        return Math.max(
                1,
                findDuration()
                        .map(length -> length.toMillis() / Duration.ofDays(1).toMillis())
                        .orElse(1L));
    }

    /**
     * Returns the end of the occurrence that starts at the given time. An event without an end or duration has zero
     * length. Days in a duration are calendar days.
     */
    Instant endOf(LocalDateTime startTime) {
        DateEnd end = event.getDateEnd();
        if (end != null && end.getValue() != null) {
            Instant firstStart = toInstant(CalendarTimeResolver.toLocalDateTime(start.getValue()));
            Duration length = Duration.between(firstStart, timeResolver.resolveInstant(end, end.getValue()));
            if (length.isNegative()) {
                throw Refusal.invalid(
                        "The calendar's event '" + summary() + "' ends before it begins, at " + firstStart
                                + "; nothing was changed",
                        List.of());
            }
            return toInstant(startTime).plus(length);
        }
        return findDuration().map(length -> addDuration(startTime, length)).orElseGet(() -> toInstant(startTime));
    }

    private Instant addDuration(LocalDateTime startTime, biweekly.util.Duration length) {
        long days = 7L * zeroIfAbsent(length.getWeeks()) + zeroIfAbsent(length.getDays());
        return toInstant(startTime.plusDays(days)).plusMillis(length.toMillis()).minus(Duration.ofDays(days));
    }

    private static int zeroIfAbsent(@org.jspecify.annotations.Nullable Integer number) {
        return number == null ? 0 : number;
    }

    private Optional<biweekly.util.Duration> findDuration() {
        return Optional.ofNullable(event.getDuration()).map(duration -> duration.getValue());
    }
}
