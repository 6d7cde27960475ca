package io.convoy.program.times;

import io.convoy.program.selection.Selector;
import io.convoy.program.selection.Subject;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A period in which clusters may be worked on, in local time with daylight saving. It has one of three forms:
 *
 * <ul>
 * <li>{@code days}, {@code from} and {@code to}, where a {@code to} that is not after {@code from} means the next day
 * <li>{@code cron}, a five-field Unix expression, and {@code lasts}
 * <li>{@code spans}
 * </ul>
 *
 * @param select the clusters that the window applies to, or empty for all; a cluster with several windows may be worked
 *     on in any of them
 * @param timeZone the zone, for example {@code Europe/Berlin}; if it is omitted, UTC is filled in
 * @param days the days on which the window opens, or an empty set for every day
 * @param spans individual openings in local time, such as {@code 2026-12-01T22:00/2026-12-02T04:00}
 * @param calendar the calendar that the window was imported from, or empty if it was written by hand
 */
public record Window(
        String name,
        Optional<Selector> select,
        Optional<ZoneId> timeZone,
        Set<DayOfWeek> days,
        Optional<LocalTime> from,
        Optional<LocalTime> to,
        Optional<String> cron,
        Optional<Duration> lasts,
        List<String> spans,
        Optional<String> calendar) {

    public static final ZoneId UNSAID = ZoneId.of("UTC");

    public static final Duration LONGEST = Duration.ofDays(8);

    /** Throws {@link IllegalArgumentException} unless exactly one of the three forms is used. */
    public Window {
        days = Set.copyOf(days);
        timeZone = Optional.of(timeZone.orElse(UNSAID));
        spans = List.copyOf(spans);
        boolean byClock = from.isPresent() && to.isPresent();
        boolean byCron = cron.isPresent() && lasts.isPresent();
        long ways =
                Stream.of(byClock, byCron, !spans.isEmpty()).filter(way -> way).count();
        boolean strayClock = !byClock && (from.isPresent() || to.isPresent() || !days.isEmpty());
        boolean strayCron = !byCron && (cron.isPresent() || lasts.isPresent());
        if (ways != 1 || strayClock || strayCron) {
            throw new IllegalArgumentException(
                    "Window '" + name + "' needs either from and to (and days), or cron and lasts, or spans");
        }
        spans.forEach(Window::localSpan);
        cron.ifPresent(CronOpenings::check);
        if (lasts.filter(length -> length.isNegative() || length.isZero() || length.compareTo(LONGEST) > 0)
                .isPresent()) {
            throw new IllegalArgumentException("Window '" + name + "' must last longer than zero and at most 8 days");
        }
    }

    /** Returns false for a cron expression that never fires, such as one for 31 February. */
    public boolean everOpens() {
        return cron.map(CronOpenings::everCome).orElse(true);
    }

    boolean isFor(Subject subject) {
        return select.map(selector -> selector.admits(subject)).orElse(true);
    }

    ZoneId zone() {
        return timeZone.orElse(UNSAID);
    }

    /** Returns the openings that start between two instants. */
    public List<Span> openings(Instant since, Instant until) {
        if (!spans.isEmpty()) {
            return bySpans(since, until);
        }
        return cron.map(text -> new CronOpenings(text, lasts.orElseThrow(), zone()).between(since, until))
                .orElseGet(() -> byClock(since, until));
    }

    private List<Span> bySpans(Instant since, Instant until) {
        return spans.stream()
                .map(text -> localSpan(text).in(zone()))
                .filter(span -> !span.from().isBefore(since) && span.from().isBefore(until))
                .toList();
    }

    private static LocalSpan localSpan(String text) {
        String[] ends = text.split("/", -1);
        try {
            LocalSpan span = new LocalSpan(LocalDateTime.parse(ends[0]), LocalDateTime.parse(ends[ends.length - 1]));
            if (ends.length == 2
                    && span.from().isBefore(span.to())
                    && !span.to().isAfter(span.from().plus(LONGEST))) {
                return span;
            }
        } catch (DateTimeParseException e) {
            throw unreadable(text, e);
        }
        throw unreadable(text, null);
    }

    private static IllegalArgumentException unreadable(String text, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "'" + text + "' is not a span: write 2026-12-01T22:00/2026-12-02T04:00, at most 8 days long", cause);
    }

    private record LocalSpan(LocalDateTime from, LocalDateTime to) {
        Span in(ZoneId zone) {
            return new Span(WallClock.instant(from, zone), WallClock.instant(to, zone));
        }
    }

    /** Creates a window from the individual openings of an imported calendar. */
    public static Window ofSpans(String name, Optional<Selector> select, ZoneId zone, List<String> spans) {
        return new Window(
                name,
                select,
                Optional.of(zone),
                Set.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                spans,
                Optional.of(name));
    }

    private List<Span> byClock(Instant since, Instant until) {
        List<Span> openings = new ArrayList<>();
        LocalDate last = LocalDate.ofInstant(until, zone());
        for (LocalDate day = LocalDate.ofInstant(since, zone()); !day.isAfter(last); day = day.plusDays(1)) {
            Span opening = opening(day);
            boolean within = !opening.from().isBefore(since) && opening.from().isBefore(until);
            if (within && !opening.isEmpty() && (days.isEmpty() || days.contains(day.getDayOfWeek()))) {
                openings.add(opening);
            }
        }
        return openings;
    }

    private Span opening(LocalDate day) {
        LocalTime opens = from.orElseThrow();
        LocalTime closes = to.orElseThrow();
        LocalDate closing = closes.isAfter(opens) ? day : day.plusDays(1);
        return new Span(
                WallClock.instant(day.atTime(opens), zone()), WallClock.instant(closing.atTime(closes), zone()));
    }
}
