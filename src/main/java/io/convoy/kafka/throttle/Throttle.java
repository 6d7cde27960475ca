package io.convoy.kafka.throttle;

import io.convoy.base.RunId;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.Replicas;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The replication throttle that a run has set on a cluster. It records exactly what Convoy added, so that any instance
 * can remove it later.
 *
 * @param bytesPerSecond the maximum rate at which each affected broker sends and receives
 * @param entries the entries that Convoy added to the topics' throttled-replica lists
 * @param originalRates the rate settings that the affected brokers had before
 */
record Throttle(
        RunId run,
        long rate,
        Map<ThrottleSetting, List<String>> entries,
        Map<ThrottleSetting, Optional<String>> before) {

    private static final String EVERY_REPLICA = "*";

    Throttle {
        TreeMap<ThrottleSetting, List<String>> copy = new TreeMap<>(entries);
        copy.replaceAll((list, own) -> List.copyOf(own));
        // A sorted map is copied in linear time, without comparing its keys.
        entries = Collections.unmodifiableSortedMap(copy);
        before = Collections.unmodifiableMap(new TreeMap<>(before));
    }

    /**
     * Creates the throttle for these lists.
     *
     * @param externalSettings the settings that Convoy did not make; a broker that is missing from them is down and is
     *     left unchanged
     */
    static Throttle of(RunId run, long rate, ThrottleLists lists, ThrottleSettings others) {
        Map<ThrottleSetting, List<String>> entries = new TreeMap<>();
        lists.entries().forEach((list, wanted) -> {
            List<String> own = own(wanted, others.entries(list));
            if (!own.isEmpty()) {
                entries.put(list, own);
            }
        });
        Map<ThrottleSetting, Optional<String>> before = new TreeMap<>();
        lists.rates().stream().filter(others::knows).forEach(setting -> before.put(setting, others.value(setting)));
        return new Throttle(run, rate, entries, before);
    }

    private static List<String> own(List<String> wanted, List<String> others) {
        return others.contains(EVERY_REPLICA)
                ? List.of()
                : wanted.stream().filter(entry -> !others.contains(entry)).toList();
    }

    /** Returns the given settings as they would be without this throttle. */
    ThrottleSettings without(ThrottleSettings seen) {
        Map<ThrottleSetting, Optional<String>> others = new TreeMap<>(seen.values());
        entries.forEach(
                (list, own) -> others.computeIfPresent(list, (same, value) -> without(own, seen.entries(list))));
        before.forEach((rate, value) -> others.computeIfPresent(rate, (same, current) -> value));
        return new ThrottleSettings(others);
    }

    private static Optional<String> without(List<String> own, List<String> entries) {
        return ThrottleSettings.list(
                entries.stream().filter(entry -> !own.contains(entry)).toList());
    }

    /** Returns the external settings with this throttle added. */
    ThrottleSettings with(ThrottleSettings others) {
        Map<ThrottleSetting, Optional<String>> all = new TreeMap<>(others.values());
        entries.forEach((list, own) -> all.put(list, with(own, others.entries(list))));
        before.keySet().forEach(setting -> all.put(setting, Optional.of(Long.toString(rate))));
        return new ThrottleSettings(all);
    }

    private static Optional<String> with(List<String> own, List<String> entries) {
        Set<String> all = new LinkedHashSet<>(entries);
        all.addAll(own);
        return ThrottleSettings.list(all);
    }

    /**
     * Returns the union of both throttles, at this throttle's rate. It covers everything that may be set while one
     * replaces the other.
     */
    Throttle and(Throttle other) {
        Map<ThrottleSetting, List<String>> both = new TreeMap<>(entries);
        other.entries.forEach((list, theirs) -> both.merge(list, theirs, Throttle::joined));
        Map<ThrottleSetting, Optional<String>> rates = new TreeMap<>(other.before);
        rates.putAll(before);
        return new Throttle(run, rate, both, rates);
    }

    private static List<String> joined(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    /**
     * Returns whether this throttle already covers all replicas and brokers of the lists. A topic list in which Convoy
     * has no entries counts as covered by external entries.
     */
    boolean covers(ThrottleLists lists) {
        return before.keySet().containsAll(lists.rates())
                && lists.entries().entrySet().stream()
                        .allMatch(list -> !entries.containsKey(list.getKey())
                                || entries.getOrDefault(list.getKey(), List.of())
                                        .containsAll(list.getValue()));
    }

    /** Returns the replicas and brokers that this throttle applies to. */
    ThrottleLists lists() {
        return new ThrottleLists(
                ofTopics(ThrottleSetting.SENDING), ofTopics(ThrottleSetting.RECEIVING), before.keySet());
    }

    private Map<String, List<String>> ofTopics(String key) {
        Map<String, List<String>> lists = new TreeMap<>();
        entries.forEach((list, own) -> {
            if (list.key().equals(key)) {
                lists.put(list.name(), own);
            }
        });
        return lists;
    }

    /** Returns the part of this throttle whose settings match the condition. */
    Throttle where(Predicate<ThrottleSetting> place) {
        Map<ThrottleSetting, List<String>> lists = new TreeMap<>(entries);
        lists.keySet().removeIf(place.negate());
        Map<ThrottleSetting, Optional<String>> rates = new TreeMap<>(before);
        rates.keySet().removeIf(place.negate());
        return new Throttle(run, rate, lists, rates);
    }

    Set<ThrottleSetting> settings() {
        Set<ThrottleSetting> all = new TreeSet<>(entries.keySet());
        all.addAll(before.keySet());
        return all;
    }

    List<String> brokers() {
        return before.keySet().stream().map(ThrottleSetting::name).distinct().toList();
    }

    /** Returns whether the partition is being copied and this throttle lists its leader or one of its new replicas. */
    boolean isFor(PartitionState partition) {
        Replicas replicas = partition.replicas();
        return !replicas.adding().isEmpty()
                && (names(partition.id(), ThrottleSetting.SENDING, replicas.leader().stream())
                        || names(partition.id(), ThrottleSetting.RECEIVING, replicas.adding().stream()));
    }

    private boolean names(PartitionId partition, String key, Stream<BrokerId> brokers) {
        List<String> own = entries.getOrDefault(ThrottleSetting.ofTopic(partition.topic(), key), List.of());
        return !own.isEmpty() && brokers.anyMatch(broker -> own.contains(partition.partition() + ":" + broker));
    }
}
