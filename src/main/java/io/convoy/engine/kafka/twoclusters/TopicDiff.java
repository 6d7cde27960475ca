package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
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
 * The changes that give the destination the same topics as the source.
 *
 * @param toCreate the missing topics
 * @param toGrow the topics with too few partitions, each with the required number
 * @param toConfigure the settings that differ, by topic, with their required values
 * @param conflicts the reasons why a topic cannot be aligned
 * @param unsupportedKeys the keys that the destination's Kafka version does not have
 */
record TopicDiff(
        List<TopicDefinition> toCreate,
        Map<String, Integer> toGrow,
        Map<String, Map<String, String>> toConfigure,
        List<String> conflicts,
        Set<String> unsupportedKeys) {

    /** Keys that belong to a running reassignment rather than to the topic, and are not copied. */
    static final Set<String> THROTTLE_KEYS =
            Set.of("leader.replication.throttled.replicas", "follower.replication.throttled.replicas");

    /**
     * Returns the topics that the step requires in the destination. {@code step.forCopies()} holds the settings to
     * override on the topics to which MirrorMaker copies. If these copies have a name prefix, each topic is required
     * twice: under its own name without the overrides, and under the prefixed name with them.
     */
    static List<TopicDefinition> listDesiredTopics(List<TopicDefinition> source, MakeTopics step) {
        Map<String, String> overrides = step.forCopies().orElse(Map.of());
        List<TopicDefinition> desiredTopics = new ArrayList<>();
        for (TopicDefinition topic : source) {
            Map<String, String> settings = translateTimestampLimit(topic.settings());
            settings.keySet().removeAll(THROTTLE_KEYS);
            if (step.prefix().isPresent()) {
                desiredTopics.add(new TopicDefinition(
                        topic.name(), topic.partitions(), topic.replicationFactor(), new TreeMap<>(settings)));
            }
            overrides.forEach((key, value) -> settings.merge(
                    key,
                    value,
                    key.equals(RecordSizeLimit.KEY)
                            ? RecordSizeLimit::selectHigher
                            : (original, override) -> override));
            desiredTopics.add(new TopicDefinition(
                    step.prefix().orElse("") + topic.name(), topic.partitions(), topic.replicationFactor(), settings));
        }
        return desiredTopics;
    }

    /**
     * Replaces {@code message.timestamp.difference.max.ms}, which Kafka 4.0 removed, with {@code
     * message.timestamp.before.max.ms} and {@code message.timestamp.after.max.ms}, which Kafka 3.6 introduced. As in
     * Kafka, the old value applies only where the new key sets no limit.
     */
    private static Map<String, String> translateTimestampLimit(Map<String, String> source) {
        Map<String, String> settings = new TreeMap<>(source);
        String limit = settings.remove("message.timestamp.difference.max.ms");
        if (limit != null) {
            MirrorSettings.NO_TIMESTAMP_LIMITS.forEach((key, unlimited) -> settings.merge(
                    key, limit, (newLimit, oldLimit) -> newLimit.equals(unlimited) ? oldLimit : newLimit));
        }
        return settings;
    }

    public static TopicDiff of(List<TopicDefinition> source, List<TopicDefinition> destination, int brokerCount) {
        Map<String, TopicDefinition> existingByName =
                destination.stream().collect(Collectors.toMap(TopicDefinition::name, Function.identity()));
        TopicDiff diff =
                new TopicDiff(new ArrayList<>(), new TreeMap<>(), new TreeMap<>(), new ArrayList<>(), new TreeSet<>());
        source.stream().map(topic -> topic.limitToBrokers(brokerCount)).forEach(desired -> {
            Optional<TopicDefinition> existing = Optional.ofNullable(existingByName.get(desired.name()));
            existing.ifPresentOrElse(actual -> diff.compareTopic(desired, actual), () -> diff.toCreate.add(desired));
        });
        return diff;
    }

    public boolean isDone() {
        return toCreate.isEmpty() && toGrow.isEmpty() && toConfigure.isEmpty() && conflicts.isEmpty();
    }

    private void compareTopic(TopicDefinition desired, TopicDefinition actual) {
        if (actual.partitions() > desired.partitions()) {
            conflicts.add(desired.name() + " has " + actual.partitions() + " partitions there and "
                    + desired.partitions() + " in the source");
        } else if (actual.partitions() < desired.partitions()) {
            toGrow.put(desired.name(), desired.partitions());
        }
        Map<String, String> differences = desired.listDifferencesFrom(actual.settings());
        differences.keySet().removeAll(THROTTLE_KEYS);
        desired.settings().keySet().stream()
                .filter(key ->
                        !THROTTLE_KEYS.contains(key) && !actual.settings().containsKey(key))
                .forEach(unsupportedKeys::add);
        if (!differences.isEmpty()) {
            toConfigure.put(desired.name(), differences);
        }
    }
}
