package io.convoy.engine.kafka.cutover;

import io.convoy.engine.kafka.clients.ProducerSample;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the topics that get more records than their idempotent producers write. One rise of that difference may come from writes in
 * flight or from a forgotten producer, so it must rise several times in a row.
 */
record AnonymousTopics(Instant countedAt, Map<String, Count> counts) {

    static final AnonymousTopics NONE = new AnonymousTopics(Instant.EPOCH, Map.of());

    private static final Duration MIN_INTERVAL = Duration.ofSeconds(15);
    private static final double MIN_SHARE = 0.02;
    private static final int RISES = 3;

    /** A topic's latest records, and its rises in a row. A topic that has been found stays so. */
    record Count(ProducerSample.TopicRecords records, int rises) {

        Count update(ProducerSample.TopicRecords current) {
            long written = current.all() - records.all();
            boolean hasRisen = written > 0 && current.anonymous() - records.anonymous() > MIN_SHARE * written;
            return rises == RISES ? this : new Count(current, hasRisen ? rises + 1 : 0);
        }
    }

    AnonymousTopics update(ProducerSample sample, Instant now) {
        if (now.isBefore(countedAt.plus(MIN_INTERVAL))) {
            return this;
        }
        Map<String, Count> updated = new TreeMap<>();
        sample.topics()
                .forEach((topic, records) -> updated.put(
                        topic, counts.getOrDefault(topic, new Count(records, 0)).update(records)));
        return new AnonymousTopics(now, updated);
    }

    Stream<String> findTopics() {
        return counts.entrySet().stream()
                .filter(topic -> topic.getValue().rises() == RISES)
                .map(Map.Entry::getKey);
    }
}
