package io.convoy.program.form;

import biweekly.property.ICalProperty;
import biweekly.util.ICalDate;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.Set;

/**
 * The occurrences of a recurring calendar event that were moved or cancelled, identified by their original day or time.
 */
final class ExcludedOccurrences {

    private final CalendarTimeResolver timeResolver;
    private final Set<LocalDate> days = new HashSet<>();
    private final Set<Instant> instants = new HashSet<>();

    /** The days that the instants stand for in a series of whole days. */
    private final Set<LocalDate> daysOfInstants = new HashSet<>();

    ExcludedOccurrences(CalendarTimeResolver timeResolver) {
        this.timeResolver = timeResolver;
    }

    void add(ICalProperty property, ICalDate date) {
        if (date.hasTime()) {
            instants.add(timeResolver.resolveInstant(property, date));
            daysOfInstants.add(toDay(date));
        } else {
            days.add(CalendarTimeResolver.toLocalDate(date));
        }
    }

    boolean contains(LocalDate day, Instant instant) {
        return days.contains(day) || instants.contains(instant);
    }

    /** Returns whether an occurrence of a series of whole days is excluded, in whichever zone the exclusion is written. */
    boolean containsWholeDay(LocalDate day) {
        return days.contains(day) || daysOfInstants.contains(day);
    }

    /**
     * Returns the day whose start a time denotes. Exchange writes it as midnight in the organiser's zone. Written in UTC,
     * the midnight of a zone up to 13 hours east falls on the day before.
     */
    private static LocalDate toDay(ICalDate date) {
        boolean isUtc =
                date.getRawComponents() != null && date.getRawComponents().isUtc();
        return CalendarTimeResolver.toLocalDateTime(date)
                .plusHours(isUtc ? 13 : 0)
                .toLocalDate();
    }
}
