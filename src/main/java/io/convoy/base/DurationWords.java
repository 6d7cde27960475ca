package io.convoy.base;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats and parses readable durations such as {@code 2 d 3 h}, {@code 5 min} and {@code 20 s}, and formats instants.
 */
public final class DurationWords {

    private static final Pattern PART =
            Pattern.compile("(\\d{1,9}) ?(ms|s|min|m|h|d)(?: |(?=\\d)|$)", Pattern.CASE_INSENSITIVE);
    private static final Map<String, ChronoUnit> UNITS = Map.of(
            "ms", ChronoUnit.MILLIS,
            "s", ChronoUnit.SECONDS,
            "min", ChronoUnit.MINUTES,
            "m", ChronoUnit.MINUTES,
            "h", ChronoUnit.HOURS,
            "d", ChronoUnit.DAYS);

    private static final DateTimeFormatter MOMENT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private DurationWords() {}

    /** Formats an instant in UTC to the second: {@code 2026-12-17 12:19:45Z}. */
    public static String moment(Instant instant) {
        return MOMENT.format(instant);
    }

    /** Formats a duration in its two largest non-zero units, such as {@code 2 d 3 h}. */
    public static String of(Duration duration) {
        List<String> words = new ArrayList<>();
        add(words, duration.toDaysPart(), "d");
        add(words, duration.toHoursPart(), "h");
        add(words, duration.toMinutesPart(), "min");
        add(words, duration.toSecondsPart(), "s");
        return words.isEmpty() ? "0 s" : String.join(" ", words.subList(0, Math.min(2, words.size())));
    }

    private static void add(List<String> words, long amount, String unit) {
        if (amount > 0) {
            words.add(amount + " " + unit);
        }
    }

    /**
     * Parses forms such as {@code 90s}, {@code 5 min}, {@code 2h30m}, {@code 500ms} and {@code PT90S}.
     *
     * @throws IllegalArgumentException if the text is invalid; the message describes the accepted forms
     */
    public static Duration parse(String text) {
        Matcher part = PART.matcher(text);
        Duration sum = Duration.ZERO;
        while (part.lookingAt()) {
            sum = sum.plus(
                    Long.parseLong(part.group(1)), UNITS.get(part.group(2).toLowerCase(Locale.ROOT)));
            part.region(part.end(), text.length());
        }
        return !text.isEmpty() && part.regionStart() == text.length() ? sum : standard(text);
    }

    private static Duration standard(String text) {
        try {
            return Duration.parse(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a duration: write it as in 90s, 5m, 2h or PT90S", e);
        }
    }
}
