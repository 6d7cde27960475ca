package io.convoy.program.times;

import io.convoy.program.selection.Selector;
import io.convoy.program.selection.Subject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * A period in which the selected clusters must not be worked on, even during a window.
 *
 * @param from the start as a local date or date-time, for example {@code 2026-12-24} or {@code 2026-12-24T18:00}
 * @param to the end in the same format; a date includes that whole day
 * @param calendar the calendar that the freeze was imported from, or empty if it was written by hand
 */
public record Freeze(
        String name,
        Optional<Selector> select,
        Optional<ZoneId> timeZone,
        String from,
        String to,
        Optional<String> reason,
        Optional<String> calendar) {

    /** Throws {@link IllegalArgumentException} if the start or end is invalid, or if the end is not after the start. */
    public Freeze {
        timeZone = Optional.of(timeZone.orElse(Window.UNSAID));
        if (!begin(from).isBefore(end(to))) {
            throw new IllegalArgumentException(
                    "Freeze '" + name + "' ends (" + to + ") before it begins (" + from + ")");
        }
    }

    boolean isFor(Subject subject) {
        return select.map(selector -> selector.admits(subject)).orElse(true);
    }

    public Span span() {
        return new Span(instant(begin(from)), instant(end(to)));
    }

    private Instant instant(LocalDateTime moment) {
        return WallClock.instant(moment, timeZone.orElse(Window.UNSAID));
    }

    private static LocalDateTime begin(String text) {
        return isDate(text) ? date(text).atStartOfDay() : moment(text);
    }

    private static LocalDateTime end(String text) {
        return isDate(text) ? date(text).plusDays(1).atStartOfDay() : moment(text);
    }

    private static boolean isDate(String text) {
        return text.indexOf('T') < 0;
    }

    private static LocalDate date(String text) {
        try {
            return LocalDate.parse(text);
        } catch (DateTimeParseException e) {
            throw unreadable(text, e);
        }
    }

    private static LocalDateTime moment(String text) {
        try {
            return LocalDateTime.parse(text);
        } catch (DateTimeParseException e) {
            throw unreadable(text, e);
        }
    }

    private static IllegalArgumentException unreadable(String text, DateTimeParseException cause) {
        return new IllegalArgumentException(
                "'" + text + "' is neither a date (2026-12-24) nor a date and time (2026-12-24T18:00)", cause);
    }
}
