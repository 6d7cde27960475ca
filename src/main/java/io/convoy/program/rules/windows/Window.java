package io.convoy.program.rules.windows;

import io.convoy.common.base.ByteSize;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.rules.selection.Selector;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
 * @param throttle the bytes per second and node that replace the plan's throttle while this window is open
 * @param work what the window allows; the default is all work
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
        Optional<String> calendar,
        Optional<ByteSize> throttle,
        Optional<WindowWork> work) {

    public static final ZoneId DEFAULT_ZONE = ZoneId.of("UTC");

    public static final Duration MAX_LENGTH = Duration.ofDays(8);

    private static final Span SAMPLE_MONTH =
            new Span(Instant.parse("2027-02-01T00:00:00Z"), Instant.parse("2027-03-01T00:00:00Z"));
    private static final int MAX_SAMPLED_SPANS = 30;

    /**
     * Throws {@link IllegalArgumentException} unless the window is defined in exactly one way: by {@code from} and
     * {@code to}, by {@code cron} and {@code lasts}, or by {@code spans}.
     */
    public Window {
        // The order of Set.copyOf differs between processes, and would show up as a change of the program.
        days = Collections.unmodifiableSet(new TreeSet<>(days));
        timeZone = Optional.of(timeZone.orElse(DEFAULT_ZONE));
        spans = List.copyOf(spans);
        boolean hasDailyTimes = from.isPresent() && to.isPresent();
        boolean hasCron = cron.isPresent() && lasts.isPresent();
        long formCount = Stream.of(hasDailyTimes, hasCron, !spans.isEmpty())
                .filter(isUsed -> isUsed)
                .count();
        boolean incompleteDailyTimes = !hasDailyTimes && (from.isPresent() || to.isPresent() || !days.isEmpty());
        boolean incompleteCron = !hasCron && (cron.isPresent() || lasts.isPresent());
        if (formCount != 1 || incompleteDailyTimes || incompleteCron) {
            throw new IllegalArgumentException(
                    "Window '" + name + "' needs either from and to (and days), or cron and lasts, or spans");
        }
        spans.forEach(Window::parseLocalSpan);
        cron.ifPresent(CronOpenings::validate);
        throttle = throttle.map(ByteSize::requireValidThrottle);
        if (lasts.filter(length -> length.isNegative() || length.isZero() || length.compareTo(MAX_LENGTH) > 0)
                .isPresent()) {
            throw new IllegalArgumentException("Window '" + name + "' must last longer than zero and at most 8 days");
        }
    }

    /** Returns false for a cron expression that never fires, such as one for 31 February. */
    public boolean everOpens() {
        return cron.map(CronOpenings::hasAnyOccurrence).orElse(true);
    }

    /** Returns the lowest throttle of the cluster's windows that are open at this time. */
    public static Optional<ByteSize> findThrottle(List<Window> windows, SchedulingSubject subject, Instant now) {
        return windows.stream()
                .filter(window -> window.throttle().isPresent() && window.appliesTo(subject) && window.isOpenAt(now))
                .flatMap(window -> window.throttle().stream())
                .min(Comparator.naturalOrder());
    }

    private boolean isOpenAt(Instant now) {
        // A day is added because an opening grows when the clocks go back.
        Instant earliestStart = now.minus(lasts.orElse(MAX_LENGTH).plusDays(1));
        return openingsBetween(earliestStart, now.plusSeconds(1)).stream()
                .anyMatch(opening -> !now.isBefore(opening.from()) && now.isBefore(opening.to()));
    }

    boolean allowsAllWork() {
        return work.orElse(WindowWork.ALL) == WindowWork.ALL;
    }

    boolean appliesTo(SchedulingSubject subject) {
        return select.map(selector -> selector.matches(subject)).orElse(true);
    }

    ZoneId zone() {
        return timeZone.orElse(DEFAULT_ZONE);
    }

    /** Returns the periods in which this window is open and that start between the two instants. */
    public List<Span> openingsBetween(Instant since, Instant until) {
        if (!spans.isEmpty()) {
            return openingsFromSpans(since, until);
        }
        return cron.map(text -> new CronOpenings(text, lasts.orElseThrow(), zone()).openingsBetween(since, until))
                .orElseGet(() -> dailyOpenings(since, until));
    }

    /** Returns a sample for estimates: the openings of one month, or the first listed ones. */
    List<Span> listTypicalOpenings() {
        return spans.isEmpty()
                ? openingsBetween(SAMPLE_MONTH.from(), SAMPLE_MONTH.to())
                : spans.stream()
                        .limit(MAX_SAMPLED_SPANS)
                        .map(text -> parseLocalSpan(text).atZone(zone()))
                        .toList();
    }

    private List<Span> openingsFromSpans(Instant since, Instant until) {
        return spans.stream()
                .map(text -> parseLocalSpan(text).atZone(zone()))
                .filter(span -> !span.from().isBefore(since) && span.from().isBefore(until))
                .toList();
    }

    private static LocalSpan parseLocalSpan(String text) {
        String[] parts = text.split("/", -1);
        try {
            LocalSpan span = new LocalSpan(LocalDateTime.parse(parts[0]), LocalDateTime.parse(parts[parts.length - 1]));
            if (parts.length == 2
                    && span.from().isBefore(span.to())
                    && !span.to().isAfter(span.from().plus(MAX_LENGTH))) {
                return span;
            }
        } catch (DateTimeParseException e) {
            throw invalidSpan(text, e);
        }
        throw invalidSpan(text, null);
    }

    private static IllegalArgumentException invalidSpan(String text, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "'" + text + "' is not a span: write 2026-12-01T22:00/2026-12-02T04:00, at most 8 days long", cause);
    }

    private record LocalSpan(LocalDateTime from, LocalDateTime to) {
        Span atZone(ZoneId zone) {
            return new Span(WallClock.toInstant(from, zone), WallClock.toInstant(to, zone));
        }
    }

    /**
     * Creates a maintenance window that is open during the given periods, which are the events of an imported calendar.
     */
    public static Window ofSpans(
            String name, Optional<Selector> select, ZoneId zone, List<String> spans, Optional<WindowWork> work) {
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
                Optional.of(name),
                Optional.empty(),
                work);
    }

    /** Returns a window in which the same clusters may copy at any time, with the plan's throttle. */
    public Window toPermanentCopyWindow() {
        return new Window(
                name + "-copies",
                select,
                timeZone,
                Set.of(),
                Optional.of(LocalTime.MIDNIGHT),
                Optional.of(LocalTime.MIDNIGHT),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(WindowWork.COPY));
    }

    private List<Span> dailyOpenings(Instant since, Instant until) {
        List<Span> openings = new ArrayList<>();
        LocalDate lastDay = LocalDate.ofInstant(until, zone());
        for (LocalDate day = LocalDate.ofInstant(since, zone()); !day.isAfter(lastDay); day = day.plusDays(1)) {
            Span opening = openingOn(day);
            boolean inRange = !opening.from().isBefore(since) && opening.from().isBefore(until);
            if (inRange && !opening.isEmpty() && (days.isEmpty() || days.contains(day.getDayOfWeek()))) {
                openings.add(opening);
            }
        }
        return openings;
    }

    private Span openingOn(LocalDate day) {
        LocalTime opens = from.orElseThrow();
        LocalTime closes = to.orElseThrow();
        LocalDate closingDay = closes.isAfter(opens) ? day : day.plusDays(1);
        return new Span(
                WallClock.toInstant(day.atTime(opens), zone()), WallClock.toInstant(closingDay.atTime(closes), zone()));
    }
}
