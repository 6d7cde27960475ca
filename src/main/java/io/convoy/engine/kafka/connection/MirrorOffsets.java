package io.convoy.engine.kafka.connection;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.Json;
import io.convoy.engine.kafka.model.PartitionId;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** The source offsets up to which MirrorMaker has copied each partition, according to its own offsets topic. */
public final class MirrorOffsets {

    private static final String CONNECTOR = "MirrorSourceConnector";

    private final Map<PartitionId, Long> copiedOffsets = new TreeMap<>();

    /** Returns the name of MirrorMaker's offsets topic in the target cluster. */
    static String offsetsTopic(String sourceAlias) {
        return "mm2-offsets." + sourceAlias + ".internal";
    }

    /**
     * Stores the last copied offset from one record of MirrorMaker's offsets topic, and returns its partition. The record's key is {@code
     * ["MirrorSourceConnector",{"cluster":…,"partition":…,"topic":…}]}, and its value is {@code {"offset":…}}.
     */
    Optional<PartitionId> add(ConsumerRecord<byte[], byte @Nullable []> offsetRecord) {
        try {
            JsonNode key = Json.MAPPER.readTree(offsetRecord.key());
            if (!key.path(0).asText().equals(CONNECTOR)) {
                return Optional.empty();
            }
            PartitionId partition = new PartitionId(
                    key.path(1).path("topic").asText(),
                    key.path(1).path("partition").asInt());
            byte[] value = offsetRecord.value();
            if (value == null) {
                copiedOffsets.remove(partition);
            } else {
                copiedOffsets.put(
                        partition, Json.MAPPER.readTree(value).path("offset").asLong() + 1);
            }
            return Optional.of(partition);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("MirrorMaker writes its offsets in an unknown format", e);
        } catch (IOException e) {
            throw new IllegalStateException("Bytes in memory could not be read", e);
        }
    }

    /** Returns the offset after the last copied record of the partition; empty if nothing was copied. */
    public Optional<Long> findCopiedOffset(PartitionId partition) {
        return Optional.ofNullable(copiedOffsets.get(partition));
    }

    MirrorOffsets copy() {
        MirrorOffsets copy = new MirrorOffsets();
        copy.copiedOffsets.putAll(copiedOffsets);
        return copy;
    }
}
