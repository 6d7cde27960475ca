package io.convoy.engine.kafka.connection;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/** Reads the state of a MirrorMaker from the internal topics that it maintains in the target cluster. */
public final class MirrorStateReader {

    /** Topic ids are unique across clusters, so all connections share the cache. */
    private static final MirrorOffsetsCache CACHE = new MirrorOffsetsCache();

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
        String topic = MirrorOffsets.offsetsTopic(sourceAlias);
        Optional<Uuid> topicId = findTopicId.apply(topic);
        MirrorOffsetsCache.Reading reading = topicId.map(CACHE::take).orElseGet(MirrorOffsetsCache.Reading::new);
        if (!topicReader.readToEnd(topic, topicId, reading.positions(), reading.offsets()::add)) {
            throw new UnreachableKafkaException("Topic " + topic + " could not be read to its end");
        }
        topicId.ifPresent(id -> CACHE.put(id, reading));
        return reading.offsets();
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
        List<String> values = new ArrayList<>();
        String topic = "mm2-configs." + sourceAlias + ".internal";
        topicReader.readToEnd(topic, findTopicId.apply(topic), entry -> {
            if (entry.value() != null
                    && new String(entry.key(), StandardCharsets.UTF_8).equals("connector-MirrorSourceConnector")) {
                values.add(MirrorFailure.StatusCollector.parseJson(entry.value())
                        .path("properties")
                        .path(key)
                        .asText());
            }
        });
        return values.stream().reduce((earlier, later) -> later);
    }
}
