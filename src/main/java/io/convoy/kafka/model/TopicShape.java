package io.convoy.kafka.model;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The partition count, replication factor and configuration of a topic.
 *
 * @param settings every configuration key with its effective value, whether set on the topic or inherited from the
 *     broker
 */
public record TopicShape(String name, int partitions, int replicationFactor, Map<String, String> settings) {

    private static final Predicate<String> OF_TOOLS = Pattern.compile(
                    "_schemas|.*connect.*[-_.](configs?|offsets?|status(es)?|storage)")
            .asMatchPredicate();

    static final String MIN_IN_SYNC = "min.insync.replicas";

    public TopicShape {
        settings = java.util.Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /** Returns whether the topic's cleanup policy includes log compaction. */
    public boolean isCompacted() {
        return settings.getOrDefault("cleanup.policy", "").contains("compact");
    }

    /** Returns whether the topic is named like a changelog or repartition topic of Kafka Streams. */
    public boolean isOfStreams() {
        return name.endsWith("-changelog") || name.endsWith("-repartition");
    }

    /** Returns whether the topic is compacted and named like a state topic of Kafka Connect or of a schema registry. */
    public boolean isOfTools() {
        return isCompacted() && OF_TOOLS.test(name);
    }

    /**
     * Returns a definition whose replication factor is at most the number of brokers. {@code min.insync.replicas} is
     * capped too, because writes would otherwise fail.
     */
    public TopicShape within(int brokers) {
        if (replicationFactor <= brokers) {
            return this;
        }
        Map<String, String> bounded = new TreeMap<>(settings);
        bounded.computeIfPresent(
                MIN_IN_SYNC, (key, value) -> Integer.toString(Math.min(Integer.parseInt(value), brokers)));
        return new TopicShape(name, partitions, brokers, bounded);
    }
}
