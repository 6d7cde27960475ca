package io.convoy.ui.calendar;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.convoy.program.times.Span;
import io.convoy.wave.timeline.CalendarEntry;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/**
 * One day of the calendar page with its entries, in the user's time zone. Entries that started before the visible range
 * appear on its first day.
 */
record CalendarDay(LocalDate date, List<CalendarLine> lines) {

    private static final DateTimeFormatter DAY_FORMAT = DateTimeFormatter.ofPattern("EEEE d MMMM uuuu", Locale.UK);
    private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("HH:mm", Locale.UK);
    private static final DateTimeFormatter DATE_TIME_FORMAT = DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.UK);

    /**
     * One entry of a day.
     *
     * @param time the entry's time or time range in the user's time zone
     */
    record CalendarLine(String time, CalendarEntry entry) {

        public String kind() {
            return entry.kind().label();
        }

        /**
         * Returns the entry's description, preceded by the selector of the clusters to which it applies, if it has one.
         */
        public String detail() {
            return entry.select().map(select -> "For " + select + ". ").orElse("") + entry.detail();
        }

        /** Returns whether the entry concerns a single cluster. */
        public boolean isOfCluster() {
            return entry.cluster().isPresent();
        }
    }

    static List<CalendarDay> groupByDay(List<CalendarEntry> entries, Span visibleRange, ZoneId zone) {
        TreeMap<LocalDate, List<CalendarEntry>> entriesByDay = entries.stream()
                .collect(groupingBy(entry -> displayDate(entry, visibleRange, zone), TreeMap::new, toList()));
        return entriesByDay.entrySet().stream()
                .map(day -> new CalendarDay(
                        day.getKey(),
                        day.getValue().stream()
                                .map(entry -> new CalendarLine(formatTime(entry, zone), entry))
                                .toList()))
                .toList();
    }

    private static LocalDate displayDate(CalendarEntry entry, Span visibleRange, ZoneId zone) {
        boolean startsBeforeRange = entry.span().from().isBefore(visibleRange.from());
        return LocalDate.ofInstant(
                startsBeforeRange ? visibleRange.from() : entry.span().from(), zone);
    }

    private static String formatTime(CalendarEntry entry, ZoneId zone) {
        var from = entry.span().from().atZone(zone);
        var to = entry.span().to().atZone(zone);
        if (entry.cluster().isPresent()) {
            return TIME_FORMAT.format(from);
        }
        return from.toLocalDate().equals(to.toLocalDate())
                ? TIME_FORMAT.format(from) + "–" + TIME_FORMAT.format(to)
                : DATE_TIME_FORMAT.format(from) + " – " + DATE_TIME_FORMAT.format(to);
    }

    public String title() {
        return DAY_FORMAT.format(date);
    }
}
