package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.PartitionId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Sets MirrorMaker's positions back to the start of topics. A task reads them only when it starts, so the topics must be excluded first. */
public record MirrorRewinder(KafkaConnections connections, MigrationNodes nodes) {
    /** Unlike a tombstone, this value cannot expire before another instance of Convoy has read it. */
    private static final byte[] NOTHING_COPIED = "{\"offset\":-1}".getBytes(StandardCharsets.UTF_8);

    public boolean hasExcluded(String filter) {
        return openState().readConnector().hasExcluded(filter);
    }

    /** Returns true if the positions were already at the start. */
    public boolean rewind(Set<String> topics) {
        MirrorOffsets offsets = new MirrorOffsets();
        Map<PartitionId, ProducerRecord<byte[], byte[]>> resets = new TreeMap<>();
        // MirrorMaker compares keys byte by byte, and only the same partition keeps their order.
        openDestination().readTopic(MirrorOffsets.offsetsTopic(nodes.mirrorAlias()), entry -> offsets.add(entry)
                .filter(partition -> topics.contains(partition.topic()))
                .ifPresent(partition -> resets.put(
                        partition,
                        new ProducerRecord<>(entry.topic(), entry.partition(), entry.key(), NOTHING_COPIED))));
        resets.keySet()
                .removeIf(partition -> offsets.findCopiedOffset(partition).orElse(0L) == 0);
        if (!resets.isEmpty()) {
            KafkaConnection connection =
                    KafkaConnection.forSide(nodes, nodes.destination().name());
            String syncsTopic = openState().offsetSyncsTopic();
            connections.send(
                    connection,
                    resets.keySet().stream()
                            .map(partition -> OffsetSync.toBeginning(syncsTopic, partition))
                            .toList());
            connections.send(connection, List.copyOf(resets.values()));
        }
        return resets.isEmpty();
    }

    private MirrorStateReader openState() {
        return openDestination().mirrorReader(nodes.source().name());
    }

    private TopicAndGroupAdmin openDestination() {
        return connections.getTopicAdminForSide(
                nodes.cluster(), nodes.destination().name());
    }
}
