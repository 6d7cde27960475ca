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
record CalendarDay(LocalDate date, List<Line> lines) {

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEEE d MMMM uuuu", Locale.UK);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm", Locale.UK);
    private static final DateTimeFormatter FAR = DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.UK);

    /**
     * One entry of a day.
     *
     * @param time the entry's time or time range in the user's time zone
     */
    record Line(String time, CalendarEntry entry) {

        public String kind() {
            return entry.kind().words();
        }

        public String detail() {
            return entry.select().map(select -> "For " + select + ". ").orElse("") + entry.detail();
        }

        public boolean isOfCluster() {
            return entry.cluster().isPresent();
        }
    }

    static List<CalendarDay> of(List<CalendarEntry> entries, Span view, ZoneId zone) {
        TreeMap<LocalDate, List<CalendarEntry>> days =
                entries.stream().collect(groupingBy(entry -> day(entry, view, zone), TreeMap::new, toList()));
        return days.entrySet().stream()
                .map(day -> new CalendarDay(
                        day.getKey(),
                        day.getValue().stream()
                                .map(entry -> new Line(time(entry, zone), entry))
                                .toList()))
                .toList();
    }

    private static LocalDate day(CalendarEntry entry, Span view, ZoneId zone) {
        boolean before = entry.span().from().isBefore(view.from());
        return LocalDate.ofInstant(before ? view.from() : entry.span().from(), zone);
    }

    private static String time(CalendarEntry entry, ZoneId zone) {
        var from = entry.span().from().atZone(zone);
        var to = entry.span().to().atZone(zone);
        if (entry.cluster().isPresent()) {
            return TIME.format(from);
        }
        return from.toLocalDate().equals(to.toLocalDate())
                ? TIME.format(from) + "–" + TIME.format(to)
                : FAR.format(from) + " – " + FAR.format(to);
    }

    public String title() {
        return DAY.format(date);
    }
}
