package io.convoy.history.program;

import io.convoy.history.past.Opening;
import io.convoy.history.past.WindowThen;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A window that consists of a fixed list of intervals. */
record SpanSchedule(List<Opening> openings) implements WindowThen.Schedule {

    SpanSchedule {
        openings = List.copyOf(openings);
    }

    /** Parses an interval of local times, such as {@code 2026-12-01T22:00/2026-12-02T04:00}. */
    static Opening read(String text, ZoneId zone) {
        String[] ends = text.split("/", -1);
        return new Opening(
                WallClock.instant(LocalDateTime.parse(ends[0]), zone),
                WallClock.instant(LocalDateTime.parse(ends[1]), zone));
    }

    @Override
    public Optional<Opening> at(Instant instant) {
        return openings.stream().filter(opening -> opening.holds(instant)).max(Comparator.comparing(Opening::to));
    }
}
