package io.convoy.engine.kafka.connection;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Remembers how far Convoy has read MirrorMaker's own topics, and the state that their records add up to. Between two compactions an offsets
 * topic gets 300 records for each busy partition, which is too much to read in every poll. Topics are known by their ids, because a later run
 * creates another topic of the same name.
 */
final class TopicStateCache<S> {
    private static final int MAX_TOPICS = 64;

    /** The readings, the least recently used first. One that is in use is absent, so threads never share it. */
    private final Map<Uuid, Reading<S>> readings = new LinkedHashMap<>();

    private final Supplier<S> emptyState;
    private final UnaryOperator<S> copier;

    /** The state of a topic, up to the given positions in it. */
    record Reading<S>(S state, Map<TopicPartition, Long> positions) {}

    TopicStateCache(Supplier<S> emptyState, UnaryOperator<S> copier) {
        this.emptyState = emptyState;
        this.copier = copier;
    }

    synchronized Reading<S> take(Optional<Uuid> topic) {
        return topic.map(readings::remove).orElseGet(() -> new Reading<>(emptyState.get(), new HashMap<>()));
    }

    synchronized void put(Uuid topic, Reading<S> reading) {
        readings.put(topic, new Reading<>(copier.apply(reading.state()), reading.positions()));
        if (readings.size() > MAX_TOPICS) {
            readings.remove(readings.keySet().iterator().next());
        }
    }
}
