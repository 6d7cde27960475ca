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

    ExcludedOccurrences(CalendarTimeResolver timeResolver) {
        this.timeResolver = timeResolver;
    }

    void add(ICalProperty property, ICalDate date) {
        if (date.hasTime()) {
            instants.add(timeResolver.resolveInstant(property, date));
        } else {
            days.add(CalendarTimeResolver.toLocalDate(date));
        }
    }

    boolean contains(LocalDate day, Instant instant) {
        return days.contains(day) || instants.contains(instant);
    }
}
