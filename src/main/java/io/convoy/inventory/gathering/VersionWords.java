package io.convoy.inventory.gathering;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts the version number from the notations of packages, images and providers, such as {@code
 * apache-cassandra-4.1.10}, {@code kafka_2.13-3.6.1} and {@code 3.7.x.kraft}.
 */
public final class VersionWords {

    /** Captures the version that follows the product's name and, if present, the Scala version. */
    private static final Pattern BEHIND = Pattern.compile(
            "(?i)(?:.*(?:cassandra|kafka)[\\s:_-]*)?(?:(?:scala[ _-]?)?2\\.1[0-3][-_])?v?[.\\s]*(\\d.*)");

    /** Matches suffixes such as build numbers, remarks and modes, which do not affect the software's capabilities. */
    private static final Pattern REST =
            Pattern.compile("(?i)(\\.(x|\\*|ic\\d+)(?!\\w).*|[.\\s-]+(kraft|tiered)(?!\\w).*|-iv\\d+|\\s*\\(.*)$");

    /** Matches a version such as {@code 4-1-10}, as written in Google Cloud labels, which cannot contain dots. */
    private static final Pattern WITHOUT_POINTS = Pattern.compile("\\d{1,2}([-_]\\d{1,3}){1,2}");

    private static final int LONGEST = 128;

    private VersionWords() {}

    /** Returns the plain version number. Text without a version is returned unchanged. */
    public static String number(String text) {
        if (text.length() < LONGEST && WITHOUT_POINTS.matcher(text).matches()) {
            return text.replaceAll("[-_]", ".");
        }
        Matcher behind = BEHIND.matcher(text);
        return text.length() > LONGEST || !behind.matches()
                ? text
                : REST.matcher(behind.group(1)).replaceFirst("");
    }
}
