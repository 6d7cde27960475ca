package io.convoy.kafka.twoclusters;

import io.convoy.kafka.model.TopicShape;
import io.convoy.plan.model.TwoClusterStep.MakeTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The changes that give the destination the same topics as the source. Topics are created first and configured
 * afterwards, because only an existing topic shows which keys its cluster supports.
 *
 * @param toCreate the missing topics
 * @param toGrow the topics with too few partitions, each with the required number
 * @param toConfigure the settings that differ, by topic, with their required values
 * @param conflicts the reasons why a topic cannot be aligned
 * @param unsupportedKeys the keys that the destination's Kafka version does not have
 */
record TopicCopy(
        List<TopicShape> create,
        Map<String, Integer> grow,
        Map<String, Map<String, String>> configure,
        List<String> conflicts,
        Set<String> unknown) {

    /** Keys that belong to a running reassignment rather than to the topic, and are not copied. */
    private static final Set<String> OF_ITS_CLUSTER =
            Set.of("leader.replication.throttled.replicas", "follower.replication.throttled.replicas");

    /** Returns the topics that the step requires in the destination. */
    static List<TopicShape> listWanted(List<TopicShape> source, MakeTopics step) {
        Map<String, String> forCopies = step.forCopies().orElse(Map.of());
        List<TopicShape> wanted = new ArrayList<>();
        for (TopicShape topic : source) {
            Map<String, String> settings = withCurrentLimits(topic.settings());
            if (step.prefix().isPresent()) {
                wanted.add(new TopicShape(
                        topic.name(), topic.partitions(), topic.replicationFactor(), new TreeMap<>(settings)));
            }
            settings.putAll(forCopies);
            wanted.add(new TopicShape(
                    step.prefix().orElse("") + topic.name(), topic.partitions(), topic.replicationFactor(), settings));
        }
        return wanted;
    }

    /**
     * Converts the old timestamp limit into the two keys that Kafka 3.6 introduced. The old key applies while the new
     * ones are unset, and 4.0 removed it.
     */
    private static Map<String, String> withCurrentLimits(Map<String, String> source) {
        Map<String, String> settings = new TreeMap<>(source);
        String limit = settings.remove("message.timestamp.difference.max.ms");
        if (limit != null) {
            MirrorSettings.NO_TIMESTAMP_LIMITS.forEach(
                    (key, none) -> settings.merge(key, limit, (own, old) -> own.equals(none) ? old : own));
        }
        return settings;
    }

    public static TopicCopy of(List<TopicShape> source, List<TopicShape> destination, int brokers) {
        Map<String, TopicShape> there =
                destination.stream().collect(Collectors.toMap(TopicShape::name, Function.identity()));
        TopicCopy copy =
                new TopicCopy(new ArrayList<>(), new TreeMap<>(), new TreeMap<>(), new ArrayList<>(), new TreeSet<>());
        source.stream().map(topic -> topic.within(brokers)).forEach(wanted -> {
            Optional<TopicShape> made = Optional.ofNullable(there.get(wanted.name()));
            made.ifPresentOrElse(found -> copy.compare(wanted, found), () -> copy.create.add(wanted));
        });
        return copy;
    }

    public boolean isDone() {
        return create.isEmpty() && grow.isEmpty() && configure.isEmpty() && conflicts.isEmpty();
    }

    private void compare(TopicShape wanted, TopicShape found) {
        if (found.partitions() > wanted.partitions()) {
            conflicts.add(wanted.name() + " has " + found.partitions() + " partitions there and " + wanted.partitions()
                    + " in the source");
        } else if (found.partitions() < wanted.partitions()) {
            grow.put(wanted.name(), wanted.partitions());
        }
        Map<String, String> different = new TreeMap<>(wanted.settings());
        different.keySet().removeAll(OF_ITS_CLUSTER);
        different.keySet().stream()
                .filter(key -> !found.settings().containsKey(key))
                .forEach(unknown::add);
        different.entrySet().removeIf(entry -> isAlike(found, entry));
        if (!different.isEmpty()) {
            configure.put(wanted.name(), different);
        }
    }

    private static boolean isAlike(TopicShape found, Map.Entry<String, String> wanted) {
        String there = found.settings().get(wanted.getKey());
        return there == null || there.equals(wanted.getValue());
    }
}
