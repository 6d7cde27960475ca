package io.convoy.program.times;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Computes the openings of a window that is defined by a five-field Unix cron expression. An expression may fire every
 * minute for years, so the times of day are computed once and overlapping openings are merged. The cost is then one
 * step per day.
 */
final class CronOpenings {

    private static final CronParser UNIX = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
    private static final LocalDate ANY_DAY = LocalDate.EPOCH;

    private final ExecutionTime times;
    private final ExecutionTime days;
    private final ExecutionTime minutes;
    private final List<Run> runs;
    private final Duration lasts;
    private final ZoneId zone;

    /**
     * A series of overlapping or adjacent openings within a day, given by the local start times of the first and the
     * last.
     */
    private record Run(LocalTime first, LocalTime last) {}

    CronOpenings(String cron, Duration lasts, ZoneId zone) {
        String[] fields = UNIX.parse(cron).asString().split(" ", -1);
        this.times = ExecutionTime.forCron(UNIX.parse(cron));
        this.days = ExecutionTime.forCron(UNIX.parse("0 0 " + fields[2] + " " + fields[3] + " " + fields[4]));
        this.lasts = lasts;
        this.zone = zone;
        this.minutes = ExecutionTime.forCron(UNIX.parse(fields[0] + " " + fields[1] + " * * *"));
        this.runs = runs(minutes, lasts);
    }

    static void check(String cron) {
        try {
            UNIX.parse(cron);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + cron + "' is not a cron expression of five fields, as in '0 22 * * 6': " + e.getMessage(), e);
        }
    }

    static boolean everCome(String cron) {
        return ExecutionTime.forCron(UNIX.parse(cron))
                .nextExecution(ANY_DAY.atStartOfDay(ZoneOffset.UTC))
                .isPresent();
    }

    /**
     * Returns the openings between two instants in chronological order. The first may start before {@code since}, on
     * the same day.
     */
    List<Span> between(Instant since, Instant until) {
        List<Span> openings = new ArrayList<>();
        LocalDate last = LocalDate.ofInstant(until, zone);
        // The matching dates are the same in every zone, and in UTC every day has a midnight.
        Optional<ZonedDateTime> day = days.nextExecution(
                LocalDate.ofInstant(since, zone).atStartOfDay(ZoneOffset.UTC).minusNanos(1));
        while (day.isPresent() && !day.get().toLocalDate().isAfter(last)) {
            addDay(openings, day.get().toLocalDate());
            day = days.nextExecution(day.get());
        }
        openings.removeIf(
                opening -> !opening.from().isBefore(until) || !opening.to().isAfter(since));
        return openings;
    }

    private void addDay(List<Span> openings, LocalDate day) {
        ZonedDateTime begin = day.atStartOfDay(zone);
        ZonedDateTime end = day.plusDays(1).atStartOfDay(zone);
        if (begin.minusNanos(1).getOffset().equals(end.getOffset())) {
            for (Run run : runs) {
                openings.add(new Span(
                        day.atTime(run.first()).atZone(zone).toInstant(),
                        day.atTime(run.last()).atZone(zone).toInstant().plus(lasts)));
            }
        } else {
            // On a day with a clock change, continue from the previous execution, which decides how a repeated hour is
            // read.
            ZonedDateTime before = times.lastExecution(begin).orElse(begin.minusNanos(1));
            addSkipped(openings, begin);
            openingsOf(times, before, end).forEach(from -> openings.add(opening(from)));
            openings.sort(Comparator.comparing(Span::from));
        }
    }

    /** Adds an opening at the moment when the clocks go forward, if the expression would fire in the skipped hour. */
    private void addSkipped(List<Span> openings, ZonedDateTime begin) {
        ZoneOffsetTransition change =
                zone.getRules().nextTransition(begin.toInstant().minusNanos(1));
        boolean skipped = change.isGap()
                && !openingsOf(
                                minutes,
                                change.getDateTimeBefore()
                                        .atZone(ZoneOffset.UTC)
                                        .minusNanos(1),
                                change.getDateTimeAfter().atZone(ZoneOffset.UTC))
                        .isEmpty();
        if (skipped) {
            openings.add(new Span(change.getInstant(), change.getInstant().plus(lasts)));
        }
    }

    private Span opening(ZonedDateTime from) {
        return new Span(from.toInstant(), from.toInstant().plus(lasts));
    }

    private static List<Run> runs(ExecutionTime daily, Duration lasts) {
        List<Run> runs = new ArrayList<>();
        List<ZonedDateTime> openings = openingsOf(
                daily,
                ANY_DAY.atStartOfDay(ZoneOffset.UTC).minusNanos(1),
                ANY_DAY.plusDays(1).atStartOfDay(ZoneOffset.UTC));
        for (ZonedDateTime opening : openings) {
            LocalTime time = opening.toLocalTime();
            int before = runs.size() - 1;
            if (before >= 0 && Duration.between(runs.get(before).last(), time).compareTo(lasts) <= 0) {
                runs.set(before, new Run(runs.get(before).first(), time));
            } else {
                runs.add(new Run(time, time));
            }
        }
        return runs;
    }

    private static List<ZonedDateTime> openingsOf(ExecutionTime times, ZonedDateTime before, ZonedDateTime end) {
        List<ZonedDateTime> openings = new ArrayList<>();
        Optional<ZonedDateTime> next = times.nextExecution(before);
        while (next.isPresent() && next.get().isBefore(end)) {
            openings.add(next.get());
            next = times.nextExecution(next.get());
        }
        return openings;
    }
}
