package io.convoy.kafka.throttle;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The values of replication throttle settings at one moment.
 *
 * @param values the value of each setting, or empty if it is not set; the settings of brokers that are down are missing
 *     from the map
 */
record ThrottleSettings(Map<ThrottleSetting, Optional<String>> values) {

    ThrottleSettings {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    Optional<String> value(ThrottleSetting setting) {
        return values.getOrDefault(setting, Optional.empty());
    }

    boolean knows(ThrottleSetting setting) {
        return values.containsKey(setting);
    }

    /** Returns the entries of a topic's throttled-replica list. */
    List<String> entries(ThrottleSetting list) {
        return value(list).map(ThrottleSettings::parts).orElse(List.of());
    }

    /**
     * Returns the changes that turn these settings into the target. An empty value means that the setting is deleted.
     */
    Map<ThrottleSetting, Optional<String>> changesTo(ThrottleSettings other) {
        Map<ThrottleSetting, Optional<String>> changes = new TreeMap<>();
        other.values.forEach((setting, value) -> {
            if (!isSame(setting, value(setting), value)) {
                changes.put(setting, value);
            }
        });
        return changes;
    }

    /** Compares two values of a setting, ignoring the order of the entries in a topic's list. */
    private static boolean isSame(ThrottleSetting setting, Optional<String> one, Optional<String> other) {
        return setting.isOfTopic()
                ? one.map(ThrottleSettings::set).equals(other.map(ThrottleSettings::set))
                : one.equals(other);
    }

    private static Set<String> set(String list) {
        return new HashSet<>(parts(list));
    }

    private static List<String> parts(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    static Optional<String> list(Collection<String> entries) {
        return entries.isEmpty() ? Optional.empty() : Optional.of(String.join(",", entries));
    }
}
