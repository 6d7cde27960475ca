package io.convoy.engine.kafka.twoclusters;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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

    /** Brokers check the retention every five minutes by default, and delete only whole segments. Lower limits suggest a purge. */
    private static final Map<String, Long> LOWEST_LASTING_LIMITS =
            new TreeMap<>(Map.of("retention.ms", 300_000L, "retention.bytes", 1L << 20));

    private RetentionSettings() {}

    /** Returns the setting, as {@code key=value}, with which the topic's owner seems to be purging it. */
    static Optional<String> findPurgingLimit(Map<String, String> settings) {
        if (!parseList(settings.getOrDefault("cleanup.policy", "delete")).contains("delete")) {
            return Optional.empty();
        }
        return LOWEST_LASTING_LIMITS.entrySet().stream()
                .filter(lowest -> parseLimit(settings.getOrDefault(lowest.getKey(), ""))
                        .filter(limit -> limit < lowest.getValue())
                        .isPresent())
                .map(lowest -> lowest.getKey() + "=" + settings.get(lowest.getKey()))
                .findFirst();
    }

    static boolean mayDeleteRecords(String key, String from, String to) {
        if (LIMITS.matcher(key).matches()) {
            return parseLimit(from)
                    .flatMap(old -> parseLimit(to).map(limit -> limit < old))
                    .orElse(true);
        }
        return key.equals("cleanup.policy")
                ? !parseList(from).equals(parseList(to))
                : TIERING.matcher(key).matches();
    }

    /** Returns whether the change raises a limit, as at the end of a purge. */
    static boolean keepsRecordsLonger(String key, String from, String to) {
        return LIMITS.matcher(key).matches() && !mayDeleteRecords(key, from, to);
    }

    private static Optional<Double> parseLimit(String value) {
        try {
            double limit = Double.parseDouble(value);
            return Optional.of(limit < 0 ? Long.MAX_VALUE : limit);
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static Set<String> parseList(String value) {
        return Stream.of(value.split(",", -1)).map(String::strip).collect(Collectors.toSet());
    }
}
