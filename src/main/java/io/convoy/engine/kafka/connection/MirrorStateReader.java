package io.convoy.engine.kafka.connection;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Uuid;

/** Reads the state of a MirrorMaker from the internal topics that it maintains in the target cluster. */
public final class MirrorStateReader {

    /** Topic ids are unique across clusters, so all connections share the caches. */
    private static final TopicStateCache<MirrorOffsets> OFFSETS =
            new TopicStateCache<>(MirrorOffsets::new, MirrorOffsets::copy);

    private static final TopicStateCache<MirrorConnector> CONNECTORS =
            new TopicStateCache<>(MirrorConnector::new, MirrorConnector::copy);

    private final Function<String, Optional<Uuid>> findTopicId;
    private final TopicReader topicReader;
    private final String sourceAlias;

    MirrorStateReader(Consumers consumers, Function<String, Optional<Uuid>> findTopicId, String sourceAlias) {
        this.findTopicId = findTopicId;
        this.topicReader = new TopicReader(consumers);
        this.sourceAlias = sourceAlias;
    }

    /** Reads how far MirrorMaker has copied each partition. */
    public MirrorOffsets readOffsets() {
        return readState(MirrorOffsets.offsetsTopic(sourceAlias), OFFSETS, MirrorOffsets::add);
    }

    MirrorConnector readConnector() {
        return readState(MirrorConnector.configTopic(sourceAlias), CONNECTORS, MirrorConnector::add);
    }

    private <S> S readState(
            String topic, TopicStateCache<S> cache, BiConsumer<S, ConsumerRecord<byte[], byte[]>> update) {
        Optional<Uuid> topicId = findTopicId.apply(topic);
        TopicStateCache.Reading<S> reading = cache.take(topicId);
        if (!topicReader.readToEnd(
                topic, topicId, reading.positions(), entry -> update.accept(reading.state(), entry))) {
            throw new UnreachableKafkaException("Topic " + topic + " could not be read to its end");
        }
        topicId.ifPresent(id -> cache.put(id, reading));
        return reading.state();
    }

    String offsetSyncsTopic() {
        return "mm2-offset-syncs." + sourceAlias + ".internal";
    }

    /** Returns the task or connector that failed most recently; empty if none is in the failed state. */
    public Optional<MirrorFailure> findLatestFailure() {
        MirrorFailure.StatusCollector collector = new MirrorFailure.StatusCollector();
        String topic = MirrorFailure.statusTopic(sourceAlias);
        topicReader.readToEnd(topic, findTopicId.apply(topic), collector::add);
        return collector.findLatestFailure();
    }

    /** Reads a setting with which MirrorMaker runs; empty until it has stored its configuration. */
    public Optional<String> readConnectorSetting(String key) {
        return readConnector().findSetting(key);
    }
}
