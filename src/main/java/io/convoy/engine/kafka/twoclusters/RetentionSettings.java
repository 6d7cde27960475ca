package io.convoy.engine.kafka.twoclusters;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which changes of a topic's settings let the brokers delete records that they would otherwise keep. */
final class RetentionSettings {

    /** A lower value deletes earlier. A negative one sets no limit of its own. */
    private static final Pattern LIMITS =
            Pattern.compile(".*(retention\\.(ms|bytes)|compaction\\.lag\\.ms)|min\\.cleanable\\.dirty\\.ratio");

    /** The switches of tiered storage, also those of Confluent and Redpanda. */
    private static final Pattern TIERING = Pattern.compile("(.*\\.)?(remote|tier)\\..*");

    private RetentionSettings() {}

    static boolean mayDeleteRecords(String key, String from, String to) {
        if (LIMITS.matcher(key).matches()) {
            try {
                return parseLimit(to) < parseLimit(from);
            } catch (NumberFormatException e) {
                return true;
            }
        }
        return key.equals("cleanup.policy")
                ? !parseList(from).equals(parseList(to))
                : TIERING.matcher(key).matches();
    }

    /** Returns whether the change raises a limit, as at the end of a purge. */
    static boolean keepsRecordsLonger(String key, String from, String to) {
        return LIMITS.matcher(key).matches() && !mayDeleteRecords(key, from, to);
    }

    private static double parseLimit(String value) {
        double limit = Double.parseDouble(value);
        return limit < 0 ? Long.MAX_VALUE : limit;
    }

    private static Set<String> parseList(String value) {
        return Stream.of(value.split(",", -1)).map(String::strip).collect(Collectors.toSet());
    }
}
