package io.convoy.program.form;

import biweekly.ICalendar;
import biweekly.io.TimezoneAssignment;
import biweekly.property.ICalProperty;
import biweekly.util.DateTimeComponents;
import biweekly.util.ICalDate;
import io.convoy.base.Refusal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * Converts the times in an iCalendar file to instants. A zone is resolved by its IANA or Windows name, or else by the
 * rules that the file defines for it. A time without a zone uses the zone of the calendar's owner.
 */
final class CalendarTimes {

    private final ICalendar calendar;
    private final ZoneId owner;

    CalendarTimes(ICalendar calendar, ZoneId owner) {
        this.calendar = calendar;
        this.owner = owner;
    }

    /** Converts the local times of one calendar property to instants. */
    interface Clock {
        Instant at(LocalDateTime local);
    }

    /** Returns the date and time exactly as written, without a zone. */
    static LocalDateTime written(ICalDate date) {
        DateTimeComponents parts = date.getRawComponents();
        return parts == null
                ? LocalDateTime.ofInstant(date.toInstant(), ZoneOffset.UTC)
                : LocalDateTime.of(
                        parts.getYear(),
                        parts.getMonth(),
                        parts.getDate(),
                        parts.getHour(),
                        parts.getMinute(),
                        Math.min(59, parts.getSecond()));
    }

    static LocalDate day(ICalDate date) {
        return written(date).toLocalDate();
    }

    Instant instant(ICalProperty property, ICalDate date) {
        return clock(property, date).at(written(date));
    }

    /** Returns the converter for the zone in which a property's date is written. An unknown zone is rejected. */
    Clock clock(ICalProperty property, ICalDate date) {
        boolean inUtc =
                date.getRawComponents() != null && date.getRawComponents().isUtc();
        if (inUtc) {
            return local -> local.toInstant(ZoneOffset.UTC);
        }
        // The parser keeps the TZID parameter only if it could not resolve the zone.
        String unknown = property.getParameter("TZID");
        if (unknown != null) {
            return ZoneNames.find(unknown).map(CalendarTimes::of).orElseThrow(() -> refusal(unknown));
        }
        TimezoneAssignment assigned = calendar.getTimezoneInfo().getTimezone(property);
        return assigned == null
                ? of(owner)
                : name(assigned).flatMap(ZoneNames::find).map(CalendarTimes::of).orElseGet(() -> byRules(assigned));
    }

    private static Clock of(ZoneId zone) {
        return local -> local.atZone(zone).toInstant();
    }

    private static Clock byRules(TimezoneAssignment assigned) {
        return local -> new DateTimeComponents(
                        local.getYear(),
                        local.getMonthValue(),
                        local.getDayOfMonth(),
                        local.getHour(),
                        local.getMinute(),
                        local.getSecond(),
                        false)
                .toDate(assigned.getTimeZone())
                .toInstant();
    }

    private static Optional<String> name(TimezoneAssignment assigned) {
        return assigned.getComponent() == null
                ? Optional.ofNullable(assigned.getGlobalId())
                : Optional.ofNullable(assigned.getComponent().getTimezoneId().getValue());
    }

    private static Refusal refusal(String zone) {
        return Refusal.invalid(
                "The calendar has events in the time zone '" + zone
                        + "', which is unknown, and no VTIMEZONE describes it; nothing was changed",
                List.of());
    }
}
