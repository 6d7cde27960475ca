package io.convoy.engine.kafka.model;

import io.convoy.migration.plan.model.TopicSelection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The partition count, replication factor and configuration of a topic.
 *
 * @param settings every configuration key with its effective value, whether set on the topic or inherited from the
 *     broker
 */
public record TopicDefinition(String name, int partitions, int replicationFactor, Map<String, String> settings) {

    private static final Predicate<String> CONNECT_STATE_NAME = Pattern.compile(
                    ".*connect.*[-_.](configs?|offsets?|status(es)?|storage)")
            .asMatchPredicate();

    private static final Predicate<String> DEAD_LETTER_NAME = Pattern.compile(
                    "(?i)(^|[-_.])(dlq|dlt|dead[-_.]?letter(s|queue)?)($|[-_.])")
            .asPredicate();

    static final String MIN_IN_SYNC = "min.insync.replicas";

    public TopicDefinition {
        settings = java.util.Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /** Returns whether the topic's cleanup policy includes log compaction. */
    public boolean isCompacted() {
        return settings.getOrDefault("cleanup.policy", "").contains("compact");
    }

    /** Returns how long compaction keeps a tombstone; Kafka's default if the cluster does not report it. */
    public Duration tombstoneRetention() {
        return Duration.ofMillis(Long.parseLong(settings.getOrDefault("delete.retention.ms", "86400000")));
    }

    /** Returns the age at which records are deleted; empty if they never are. */
    public Optional<Duration> findRetention() {
        return Optional.ofNullable(settings.get("retention.ms"))
                .map(Long::parseLong)
                .filter(millis -> millis >= 0
                        && settings.getOrDefault("cleanup.policy", "").contains("delete"))
                .map(Duration::ofMillis);
    }

    /** Returns whether the topic is named like a changelog or repartition topic of Kafka Streams. */
    public boolean isStreamsTopic() {
        return name.endsWith("-changelog") || name.endsWith("-repartition");
    }

    /** Returns whether the topic is named like one for records that could not be processed, and keeps every record. */
    public boolean isDeadLetterTopic() {
        return DEAD_LETTER_NAME.test(name) && !isCompacted() && !isStreamsTopic();
    }

    /** Returns whether the topic is compacted and named like a state topic  of Kafka Connect. */
    public boolean isConnectStateTopic() {
        return isCompacted() && CONNECT_STATE_NAME.test(name);
    }

    /** Returns whether the topic is named like one in which Kafka Connect or a schema registry keeps its state. */
    public boolean isServiceTopic() {
        return isConnectStateTopic() || name.equals("_schemas");
    }

    /** Returns this topic's settings for which the others have another value. Keys that they lack are left out. */
    public Map<String, String> listDifferencesFrom(Map<String, String> others) {
        Map<String, String> differences = new TreeMap<>(settings);
        differences.entrySet().removeIf(setting -> others.getOrDefault(setting.getKey(), setting.getValue())
                .equals(setting.getValue()));
        return differences;
    }

    public boolean isIn(TopicSelection selection) {
        return switch (selection) {
            case ALL -> !isServiceTopic();
            case COMPACTED -> isCompacted() && !isServiceTopic() && !isStreamsTopic();
            case STREAMS -> isStreamsTopic();
        };
    }

    /**
     * Returns a definition whose replication factor is at most the number of brokers. {@code min.insync.replicas} is
     * capped too, because writes would otherwise fail.
     */
    public TopicDefinition limitToBrokers(int brokerCount) {
        if (replicationFactor <= brokerCount) {
            return this;
        }
        Map<String, String> limitedSettings = new TreeMap<>(settings);
        limitedSettings.computeIfPresent(
                MIN_IN_SYNC, (key, value) -> Integer.toString(Math.min(Integer.parseInt(value), brokerCount)));
        return new TopicDefinition(name, partitions, brokerCount, limitedSettings);
    }
}
