package io.convoy.program.rules.windows;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The clock on which people answer. It runs from Monday to Friday, and on the other days on which a window for all work opens.
 */
public record WorkingDays(ZoneId zone, Set<DayOfWeek> days) {

    static WorkingDays of(List<Window> windows) {
        Set<DayOfWeek> days = EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
        ZoneId zone = windows.isEmpty() ? Window.DEFAULT_ZONE : windows.get(0).zone();
        windows.stream()
                .flatMap(window -> window.listTypicalOpenings().stream())
                .forEach(opening -> days.add(opening.from().atZone(zone).getDayOfWeek()));
        return new WorkingDays(zone, days);
    }

    /** Returns when a time has passed on this clock. */
    public Instant add(Instant from, Duration time) {
        Instant at = from;
        Duration left = time;
        for (LocalDate day = LocalDate.ofInstant(from, zone); !left.isZero(); day = day.plusDays(1)) {
            Instant midnight = day.plusDays(1).atStartOfDay(zone).toInstant();
            if (days.contains(day.getDayOfWeek())) {
                if (at.plus(left).isBefore(midnight)) {
                    return at.plus(left);
                }
                left = left.minus(Duration.between(at, midnight));
            }
            at = midnight;
        }
        return at;
    }

    /** Returns the time that passes on this clock between two instants. */
    public Duration measure(Instant from, Instant to) {
        Duration time = Duration.ZERO;
        Instant at = from;
        for (LocalDate day = LocalDate.ofInstant(from, zone); at.isBefore(to); day = day.plusDays(1)) {
            Instant midnight = day.plusDays(1).atStartOfDay(zone).toInstant();
            if (days.contains(day.getDayOfWeek())) {
                time = time.plus(Duration.between(at, midnight.isBefore(to) ? midnight : to));
            }
            at = midnight;
        }
        return time;
    }
}
