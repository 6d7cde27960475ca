package io.convoy.inventory.model;

import io.convoy.common.base.DurationText;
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
public final class ValueSyntax {

    private static final int MAX_IDENTIFIER_LENGTH = 128;
    private static final Pattern LOWER_CASE_IDENTIFIER = Pattern.compile("[a-z0-9]([a-z0-9._-]{0,126}[a-z0-9])?");
    private static final Pattern VERSION = Pattern.compile("\\d{1,4}(\\.\\d{1,4}){1,3}([-~+.][A-Za-z0-9.~+-]{1,40})?");

    private ValueSyntax() {}

    /** Validates the name of a datacenter, rack, node, machine type, tier or strategy. */
    public static String requireIdentifier(String text) {
        if (!isName(text, MAX_IDENTIFIER_LENGTH)) {
            throw syntaxError(text, "letters, digits and '.', '_', '-' inside, at most 128 characters");
        }
        return text;
    }

    /** Checks for letters and digits, with '.', '_' and '-' inside. A regular expression is too slow for every node of a fleet. */
    static boolean isName(String text, int maxLength) {
        int length = text.length();
        boolean isName = length > 0 && length <= maxLength;
        for (int index = 0; isName && index < length; index++) {
            char character = text.charAt(index);
            isName = (character >= 'a' && character <= 'z')
                    || (character >= '0' && character <= '9')
                    || (character >= 'A' && character <= 'Z')
                    || ((character == '-' || character == '.' || character == '_') && index > 0 && index < length - 1);
        }
        return isName;
    }

    /**
     * Validates a provider or region name. These must be in lower case, because scheduling rules that select clusters
     * by provider or region compare them case-sensitively.
     */
    static String requireLowerCaseIdentifier(String text) {
        return requireMatch(LOWER_CASE_IDENTIFIER, text, "a-z, 0-9 and '.', '_', '-' inside, at most 128 characters");
    }

    /** Converts a provider or region to lower case and validates it. */
    public static String toLowerCaseIdentifier(String text) {
        return requireLowerCaseIdentifier(text.toLowerCase(Locale.ROOT));
    }

    public static String requireVersion(String text) {
        return requireMatch(VERSION, text, "numbers and dots, as in 4.1.10 or 5.0-beta1");
    }

    public static boolean parseBoolean(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException(Quoted.of(text) + " is neither true nor false");
        }
        return text.equals("true");
    }

    /** Parses a duration such as {@code 90s}, {@code 5m} or {@code 1h}, and rejects one below the minimum. */
    public static Duration parseDuration(String text, Duration minimum) {
        Duration duration = parseDuration(text);
        if (duration.compareTo(minimum) < 0) {
            throw new IllegalArgumentException(
                    Quoted.of(text) + " is too short: " + minimum.toSeconds() + "s at least");
        }
        return duration;
    }

    private static Duration parseDuration(String text) {
        try {
            return DurationText.parse(text).truncatedTo(ChronoUnit.SECONDS);
        } catch (IllegalArgumentException e) {
            throw syntaxError(text, "a number of seconds, minutes or hours, as in 90s, 5m or 1h");
        }
    }

    public static <E extends Enum<E>> E parseEnum(Class<E> type, String typeDescription, String text) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> constant.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        Quoted.of(text) + " is not " + typeDescription + ": write one of " + joinConstantNames(type)));
    }

    private static <E extends Enum<E>> String joinConstantNames(Class<E> type) {
        return Arrays.stream(type.getEnumConstants())
                .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }

    private static String requireMatch(Pattern pattern, String text, String expectedSyntax) {
        if (!pattern.matcher(text).matches()) {
            throw syntaxError(text, expectedSyntax);
        }
        return text;
    }

    private static IllegalArgumentException syntaxError(String text, String expectedSyntax) {
        return new IllegalArgumentException(Quoted.of(text) + " does not fit here: use " + expectedSyntax);
    }
}
