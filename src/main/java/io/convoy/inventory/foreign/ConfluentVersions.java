package io.convoy.inventory.foreign;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts Confluent Platform versions to Kafka versions. For example, 7.5 contains Kafka 3.5, and 8.0 contains Kafka
 * 4.0.
 */
public final class ConfluentVersions {

    private static final Pattern PLATFORM = Pattern.compile("(\\d)\\.(\\d{1,2})(\\..*)?");

    private ConfluentVersions() {}

    /**
     * Returns the Kafka version of a Confluent Platform version. Text that is not such a version is returned unchanged.
     */
    public static String kafka(String platform) {
        Matcher matcher = PLATFORM.matcher(platform);
        if (!matcher.matches()) {
            return platform;
        }
        int major = Integer.parseInt(matcher.group(1));
        int minor = Integer.parseInt(matcher.group(2));
        return switch (major) {
            case 5 -> "2." + minor;
            case 6 -> "2." + (minor + 6);
            default -> (major - 4) + "." + minor;
        };
    }
}
