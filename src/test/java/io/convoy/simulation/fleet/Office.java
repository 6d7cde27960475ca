package io.convoy.simulation.fleet;

import io.convoy.simulation.VirtualTime;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Random;

/** People who act on the next working day, between 09:00 and 17:00. The forecast does not know this rule. */
record Office(ZoneId zone, Random random) {

    private static final LocalTime OPENING = LocalTime.of(9, 0);
    private static final Duration WORKING_DAY = Duration.ofHours(8);

    /** Schedules an action, and returns its time. */
    Instant onNextWorkingDay(Runnable action) {
        LocalDate day = LocalDate.ofInstant(VirtualTime.now(), zone).plusDays(1);
        while (day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0) {
            day = day.plusDays(1);
        }
        Instant time =
                day.atTime(OPENING).atZone(zone).toInstant().plusSeconds(random.nextLong(WORKING_DAY.toSeconds()));
        VirtualTime.schedule(time, action);
        return time;
    }
}
