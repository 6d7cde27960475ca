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
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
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
    private static final int MOST_LOOKED_AT = 100_000;

    private static final TimeZone UNCHANGED = TimeZone.getTimeZone(ZoneOffset.UTC);

    private final VEvent event;
    private final DateStart start;
    private final CalendarTimes times;
    private final CalendarTimes.Clock clock;
    private final LeftOut moved;
    private final LeftOut leftOut;

    private CalendarEvent(VEvent event, DateStart start, CalendarTimes times, LeftOut moved) {
        this.event = event;
        this.start = start;
        this.times = times;
        this.clock = times.clock(start, start.getValue());
        this.moved = moved;
        this.leftOut = new LeftOut(times);
        for (ExceptionDates dates : event.getExceptionDates()) {
            dates.getValues().forEach(date -> leftOut.add(dates, date));
        }
    }

    /** Wraps an event, or returns empty if it has no start. */
    static Optional<CalendarEvent> of(VEvent event, CalendarTimes times, LeftOut moved) {
        DateStart start = event.getDateStart();
        return start == null || start.getValue() == null
                ? Optional.empty()
                : Optional.of(new CalendarEvent(event, start, times, moved));
    }

    boolean lastsWholeDays() {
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
    List<LocalDateTime> begins(Instant until) {
        Set<LocalDateTime> begins = new TreeSet<>();
        begins.add(CalendarTimes.written(start.getValue()));
        if (event.getRecurrenceRule() != null && event.getRecurrenceRule().getValue() != null) {
            addRule(event.getRecurrenceRule().getValue(), until, begins);
        }
        for (RecurrenceDates dates : event.getRecurrenceDates()) {
            dates.getDates().forEach(date -> begins.add(onOwnClock(dates, date)));
            dates.getPeriods().forEach(period -> begins.add(onOwnClock(dates, period.getStartDate())));
        }
        return begins.stream().filter(this::takesPlace).toList();
    }

    Instant at(LocalDateTime begin) {
        return clock.at(begin);
    }

    private boolean takesPlace(LocalDateTime begin) {
        Instant instant = at(begin);
        return !leftOut.has(begin.toLocalDate(), instant) && !moved.has(begin.toLocalDate(), instant);
    }

    private void addRule(Recurrence rule, Instant until, Set<LocalDateTime> begins) {
        ICalDate last = rule.getUntil();
        Recurrence endless = new Recurrence.Builder(rule).until((ICalDate) null).build();
        Iterator<Date> dates = endless.getDateIterator(unchanged(start.getValue()), UNCHANGED);
        for (int looked = 0; dates.hasNext(); looked++) {
            if (looked > MOST_LOOKED_AT) {
                throw Refusal.invalid(
                        "The calendar's event '" + summary() + "' has recurred more than " + MOST_LOOKED_AT
                                + " times until now: give it a later start",
                        List.of());
            }
            LocalDateTime begin = LocalDateTime.ofInstant(dates.next().toInstant(), ZoneOffset.UTC);
            if (at(begin).isAfter(until) || (last != null && isAfter(begin, last))) {
                return;
            }
            begins.add(begin);
        }
    }

    private boolean isAfter(LocalDateTime begin, ICalDate last) {
        if (!last.hasTime() || lastsWholeDays()) {
            return begin.toLocalDate().isAfter(CalendarTimes.day(last));
        }
        return at(begin).isAfter(times.instant(start, last));
    }

    private LocalDateTime onOwnClock(RecurrenceDates property, ICalDate date) {
        LocalDateTime written = CalendarTimes.written(date);
        Instant meant = times.instant(property, date);
        // The date is usually in the event's zone. Otherwise it is shifted by the offset between the two zones.
        Duration apart = date.hasTime() ? Duration.between(at(written), meant) : Duration.ZERO;
        return written.plus(apart);
    }

    private static ICalDate unchanged(ICalDate date) {
        LocalDateTime written = CalendarTimes.written(date);
        DateTimeComponents parts = new DateTimeComponents(
                written.getYear(),
                written.getMonthValue(),
                written.getDayOfMonth(),
                written.getHour(),
                written.getMinute(),
                written.getSecond(),
                true);
        return new ICalDate(Date.from(written.toInstant(ZoneOffset.UTC)), parts, date.hasTime());
    }

    /** Returns the number of days that an all-day event lasts. An event without an end lasts one day. */
    long days() {
        DateEnd end = event.getDateEnd();
        if (end != null && end.getValue() != null) {
            return Math.max(
                    1,
                    CalendarTimes.day(end.getValue()).toEpochDay()
                            - CalendarTimes.day(start.getValue()).toEpochDay());
        }
        return Math.max(
                1,
                length().map(length -> length.toMillis() / Duration.ofDays(1).toMillis())
                        .orElse(1L));
    }

    /**
     * Returns the end of the occurrence that starts at the given time. An event without an end or duration has zero
     * length. Days in a duration are calendar days.
     */
    Instant end(LocalDateTime begin) {
        DateEnd end = event.getDateEnd();
        if (end != null && end.getValue() != null) {
            Instant first = at(CalendarTimes.written(start.getValue()));
            Duration length = Duration.between(first, times.instant(end, end.getValue()));
            if (length.isNegative()) {
                throw Refusal.invalid(
                        "The calendar's event '" + summary() + "' ends before it begins, at " + first
                                + "; nothing was changed",
                        List.of());
            }
            return at(begin).plus(length);
        }
        return length().map(length -> after(begin, length)).orElseGet(() -> at(begin));
    }

    private Instant after(LocalDateTime begin, biweekly.util.Duration length) {
        long days = 7L * zeroIfAbsent(length.getWeeks()) + zeroIfAbsent(length.getDays());
        return at(begin.plusDays(days)).plusMillis(length.toMillis()).minus(Duration.ofDays(days));
    }

    private static int zeroIfAbsent(@org.jspecify.annotations.Nullable Integer number) {
        return number == null ? 0 : number;
    }

    private Optional<biweekly.util.Duration> length() {
        return Optional.ofNullable(event.getDuration()).map(duration -> duration.getValue());
    }
}
