package io.convoy.inventory.model;

import io.convoy.base.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Validates and parses the scalar values of an inventory. Invalid text causes an {@link IllegalArgumentException} whose
 * message is meant for the operator.
 */
public final class Words {

    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,126}[A-Za-z0-9])?");
    private static final Pattern LOWER_CASE_WORD = Pattern.compile("[a-z0-9]([a-z0-9._-]{0,126}[a-z0-9])?");
    private static final Pattern VERSION = Pattern.compile("\\d{1,4}(\\.\\d{1,4}){1,3}([-~+.][A-Za-z0-9.~+-]{1,40})?");

    private Words() {}

    /** Validates the name of a datacenter, rack, node, machine type, tier or strategy. */
    public static String word(String text) {
        return matching(WORD, text, "letters, digits and '.', '_', '-' inside, at most 128 characters");
    }

    /** Validates a provider or region. These must be in lower case, because limits and holds compare them exactly. */
    static String lowerCaseWord(String text) {
        return matching(LOWER_CASE_WORD, text, "a-z, 0-9 and '.', '_', '-' inside, at most 128 characters");
    }

    /** Converts a provider or region to lower case and validates it. */
    public static String loweredWord(String text) {
        return lowerCaseWord(text.toLowerCase(Locale.ROOT));
    }

    public static String version(String text) {
        return matching(VERSION, text, "numbers and dots, as in 4.1.10 or 5.0-beta1");
    }

    public static boolean yesOrNo(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException(Quoted.of(text) + " is neither true nor false");
        }
        return text.equals("true");
    }

    /** Parses a duration such as {@code 90s}, {@code 5m} or {@code 1h}, and rejects one below the minimum. */
    public static Duration duration(String text, Duration shortest) {
        Duration duration = duration(text);
        if (duration.compareTo(shortest) < 0) {
            throw new IllegalArgumentException(
                    Quoted.of(text) + " is too short: " + shortest.toSeconds() + "s at least");
        }
        return duration;
    }

    private static Duration duration(String text) {
        try {
            return DurationText.parse(text).truncatedTo(ChronoUnit.SECONDS);
        } catch (IllegalArgumentException e) {
            throw unfit(text, "a number of seconds, minutes or hours, as in 90s, 5m or 1h");
        }
    }

    public static <E extends Enum<E>> E oneOf(Class<E> type, String what, String text) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> constant.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        Quoted.of(text) + " is not " + what + ": write one of " + words(type)));
    }

    private static <E extends Enum<E>> String words(Class<E> type) {
        return Arrays.stream(type.getEnumConstants())
                .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }

    private static String matching(Pattern pattern, String text, String form) {
        if (!pattern.matcher(text).matches()) {
            throw unfit(text, form);
        }
        return text;
    }

    private static IllegalArgumentException unfit(String text, String form) {
        return new IllegalArgumentException(Quoted.of(text) + " does not fit here: use " + form);
    }
}
