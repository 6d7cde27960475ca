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
final class CalendarTimeResolver {

    private final ICalendar calendar;
    private final ZoneId defaultZone;

    CalendarTimeResolver(ICalendar calendar, ZoneId defaultZone) {
        this.calendar = calendar;
        this.defaultZone = defaultZone;
    }

    /** Converts the local times of one calendar property to instants. */
    interface LocalTimeConverter {
        Instant toInstant(LocalDateTime local);
    }

    /** Returns the date and time exactly as written, without a zone. A leap second (60) becomes second 59. */
    static LocalDateTime toLocalDateTime(ICalDate date) {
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

    static LocalDate toLocalDate(ICalDate date) {
        return toLocalDateTime(date).toLocalDate();
    }

    Instant resolveInstant(ICalProperty property, ICalDate date) {
        return converterFor(property, date).toInstant(toLocalDateTime(date));
    }

    /** Returns the converter for the zone in which a property's date is written. An unknown zone is rejected. */
    LocalTimeConverter converterFor(ICalProperty property, ICalDate date) {
        boolean inUtc =
                date.getRawComponents() != null && date.getRawComponents().isUtc();
        if (inUtc) {
            return local -> local.toInstant(ZoneOffset.UTC);
        }
        // The parser keeps the TZID parameter only if it could not resolve the zone.
        String zoneName = property.getParameter("TZID");
        if (zoneName != null) {
            return ZoneNames.findZone(zoneName)
                    .map(CalendarTimeResolver::converterForZone)
                    .orElseThrow(() -> unknownZone(zoneName));
        }
        TimezoneAssignment assignment = calendar.getTimezoneInfo().getTimezone(property);
        return assignment == null
                ? converterForZone(defaultZone)
                : zoneNameOf(assignment)
                        .flatMap(ZoneNames::findZone)
                        .map(CalendarTimeResolver::converterForZone)
                        .orElseGet(() -> converterForRules(assignment));
    }

    private static LocalTimeConverter converterForZone(ZoneId zone) {
        return local -> local.atZone(zone).toInstant();
    }

    private static LocalTimeConverter converterForRules(TimezoneAssignment assignment) {
        return local -> new DateTimeComponents(
                        local.getYear(),
                        local.getMonthValue(),
                        local.getDayOfMonth(),
                        local.getHour(),
                        local.getMinute(),
                        local.getSecond(),
                        false)
                .toDate(assignment.getTimeZone())
                .toInstant();
    }

    private static Optional<String> zoneNameOf(TimezoneAssignment assignment) {
        return assignment.getComponent() == null
                ? Optional.ofNullable(assignment.getGlobalId())
                : Optional.ofNullable(assignment.getComponent().getTimezoneId().getValue());
    }

    private static Refusal unknownZone(String zone) {
        return Refusal.invalid(
                "The calendar has events in the time zone '" + zone
                        + "', which is unknown, and no VTIMEZONE describes it; nothing was changed",
                List.of());
    }
}
