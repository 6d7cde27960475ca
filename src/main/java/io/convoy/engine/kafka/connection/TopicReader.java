package io.convoy.engine.kafka.connection;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Reads a small topic from its beginning to its current end. */
record TopicReader(Consumers consumers) {

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
    /**
     * The maximum number of consecutive consumer polls that do not advance the position. After that many, the reader
     * stops before the end of the topic.
     */
    private static final int MAX_IDLE_POLLS = 20;

    /**
     * Passes each record to the handler, and returns whether the end was reached. A topic that does not exist yet
     * yields no records.
     *
     * @param topicId lets later reads reuse the consumer, whose cached partitions would be wrong for another topic of the same name
     */
    boolean readToEnd(
            String topic,
            Optional<Uuid> topicId,
            java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> recordHandler) {
        return readToEnd(topic, topicId, new HashMap<>(), recordHandler);
    }

    /** Continues from the positions that an earlier call has stored in the map, and updates them. */
    boolean readToEnd(
            String topic,
            Optional<Uuid> topicId,
            Map<TopicPartition, Long> positions,
            java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> recordHandler) {
        return consumers.read(topicId.map(Uuid::toString), Map.of(), consumer -> {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            positions.forEach(consumer::seek);
            Map<TopicPartition, Long> endOffsets = consumer.endOffsets(partitions);
            long previousPosition = 0;
            int idlePolls = 0;
            while (idlePolls < MAX_IDLE_POLLS && hasUnreadRecords(endOffsets, consumer)) {
                consumer.poll(POLL_TIMEOUT).forEach(recordHandler);
                long position =
                        partitions.stream().mapToLong(consumer::position).sum();
                idlePolls = position > previousPosition ? 0 : idlePolls + 1;
                previousPosition = position;
            }
            partitions.forEach(partition -> positions.put(partition, consumer.position(partition)));
            return !hasUnreadRecords(endOffsets, consumer);
        });
    }

    private static boolean hasUnreadRecords(Map<TopicPartition, Long> endOffsets, Consumer<byte[], byte[]> consumer) {
        return endOffsets.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue());
    }
}
