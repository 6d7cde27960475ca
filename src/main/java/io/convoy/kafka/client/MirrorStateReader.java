package io.convoy.kafka.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads the state of a MirrorMaker from the internal topics that it maintains in the target cluster. */
public final class MirrorStateReader {

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
    /**
     * The maximum number of consecutive consumer polls that do not advance the position. After that many, the reader
     * stops before the end of the topic.
     */
    private static final int MAX_IDLE_POLLS = 20;

    private final TopicAndGroupAdmin.ConsumerFactory consumerFactory;
    private final String sourceAlias;

    MirrorStateReader(TopicAndGroupAdmin.ConsumerFactory consumerFactory, String sourceAlias) {
        this.consumerFactory = consumerFactory;
        this.sourceAlias = sourceAlias;
    }

    /** Reads how far MirrorMaker has copied each partition. */
    public MirrorOffsets readOffsets() {
        MirrorOffsets offsets = new MirrorOffsets();
        readWholeTopic(MirrorOffsets.offsetsTopic(sourceAlias), offsets::add);
        return offsets;
    }

    /** Returns the task or connector that failed most recently; empty if none is in the failed state. */
    public Optional<MirrorFailure> findLatestFailure() {
        MirrorFailure.StatusCollector collector = new MirrorFailure.StatusCollector();
        readWholeTopic(MirrorFailure.statusTopic(sourceAlias), collector::add);
        return collector.findLatestFailure();
    }

    /** Reads a topic from its beginning to its current end. A topic that does not exist yet yields no records. */
    private void readWholeTopic(
            String topic, java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> recordHandler) {
        try (Consumer<byte[], byte[]> consumer = consumerFactory.createConsumer()) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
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
        }
    }

    private static boolean hasUnreadRecords(Map<TopicPartition, Long> endOffsets, Consumer<byte[], byte[]> consumer) {
        return endOffsets.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue());
    }
}
