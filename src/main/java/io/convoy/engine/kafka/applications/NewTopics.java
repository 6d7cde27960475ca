package io.convoy.engine.kafka.applications;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The run note with the topics that have only just appeared in the source. A group that subscribes by pattern may not have found
 * them yet, and then shows no lag in them.
 */
record NewTopics(Map<String, Instant> firstSeen) {

    /** By default, {@code metadata.max.age.ms} and {@code max.poll.interval.ms} each allow a member five minutes. */
    static final Duration DISCOVERY_TIME = Duration.ofMinutes(10);

    private static final NoteKey<NewTopics> KEY = new NoteKey<>("kafka/new-topics", NewTopics.class);

    /** Returns the new ones among these topics, including those that no reading of the source has shown yet. */
    static NewTopics among(Set<String> topics, SourcePaces lastReading, StepContext context) {
        Map<String, Instant> firstSeen = new TreeMap<>();
        Set<String> known = lastReading.topics().keySet();
        if (!known.isEmpty()) {
            topics.stream()
                    .filter(topic -> !known.contains(topic))
                    .forEach(topic -> firstSeen.put(topic, context.now()));
        }
        context.notes().find(KEY).ifPresent(noted -> firstSeen.putAll(noted.firstSeen));
        firstSeen.keySet().retainAll(topics);
        firstSeen.values().removeIf(at -> at.plus(DISCOVERY_TIME).isBefore(context.now()));
        return new NewTopics(firstSeen);
    }

    static void observe(Set<String> topics, SourcePaces lastReading, StepContext context) {
        NewTopics found = among(topics, lastReading, context);
        if (!found.firstSeen.isEmpty()) {
            context.notes().put(KEY, found);
        }
    }
}
