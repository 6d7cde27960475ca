package io.convoy.history.program;

import io.convoy.history.past.Opening;
import io.convoy.history.past.WindowThen;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A window that opens on the given weekdays between two local times. If the end time is not after the start time, the
 * window closes on the next day.
 */
record ClockSchedule(ZoneId zone, Set<DayOfWeek> days, LocalTime from, LocalTime to) implements WindowThen.Schedule {

    ClockSchedule {
        days = Set.copyOf(days);
    }

    @Override
    public Optional<Opening> at(Instant instant) {
        LocalDate today = LocalDate.ofInstant(instant, zone);
        return Stream.of(today, today.minusDays(1))
                .filter(day -> days.isEmpty() || days.contains(day.getDayOfWeek()))
                .map(this::on)
                .filter(opening -> opening.holds(instant))
                .findFirst();
    }

    private Opening on(LocalDate day) {
        LocalDate end = from.isBefore(to) ? day : day.plusDays(1);
        return new Opening(WallClock.instant(day.atTime(from), zone), WallClock.instant(end.atTime(to), zone));
    }
}
