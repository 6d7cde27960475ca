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
final class LeftOut {

    private final CalendarTimes times;
    private final Set<LocalDate> days = new HashSet<>();
    private final Set<Instant> instants = new HashSet<>();

    LeftOut(CalendarTimes times) {
        this.times = times;
    }

    void add(ICalProperty property, ICalDate date) {
        if (date.hasTime()) {
            instants.add(times.instant(property, date));
        } else {
            days.add(CalendarTimes.day(date));
        }
    }

    boolean has(LocalDate day, Instant instant) {
        return days.contains(day) || instants.contains(instant);
    }
}
