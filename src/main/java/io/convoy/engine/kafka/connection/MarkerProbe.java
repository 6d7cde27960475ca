package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/** Implements {@link LogReader} on a running cluster. All partitions share their fetches. */
record MarkerProbe(Consumers consumers) implements LogReader {

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
    private static final int MAX_IDLE_POLLS = 20;

    /** One record of each partition is enough. */
    private static final Map<String, Object> SETTINGS = Map.of(
            ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 32 << 10, ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 10_000);

    @Override
    public Set<PartitionId> selectWithoutRecords(Map<PartitionId, LogSpan> ranges) {
        Set<PartitionId> empty = new HashSet<>();
        if (!ranges.isEmpty()) {
            consumers.read(Optional.of("markers"), SETTINGS, consumer -> probe(consumer, ranges, empty));
        }
        return empty;
    }

    private static boolean probe(
            Consumer<byte[], byte[]> consumer, Map<PartitionId, LogSpan> ranges, Set<PartitionId> empty) {
        Map<TopicPartition, LogSpan> unread = new HashMap<>();
        ranges.forEach((id, range) -> unread.put(new TopicPartition(id.topic(), id.partition()), range));
        consumer.assign(List.copyOf(unread.keySet()));
        unread.forEach((partition, range) -> consumer.seek(partition, range.start()));
        int idlePolls = 0;
        while (!unread.isEmpty() && idlePolls < MAX_IDLE_POLLS) {
            Map<TopicPartition, LogSpan> before = new HashMap<>(unread);
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL_TIMEOUT);
            unread.entrySet().removeIf(range -> records.records(range.getKey()).stream()
                    .limit(1)
                    .anyMatch(first -> first.offset() < range.getValue().end()));
            new HashMap<>(unread).forEach((partition, range) -> {
                long position = consumer.position(partition);
                if (position >= range.end()) {
                    empty.add(new PartitionId(partition.topic(), partition.partition()));
                    unread.remove(partition);
                } else {
                    unread.put(partition, new LogSpan(position, range.end()));
                }
            });
            idlePolls = unread.equals(before) ? idlePolls + 1 : 0;
            if (unread.size() < before.size()) {
                consumer.assign(List.copyOf(unread.keySet()));
            }
        }
        return unread.isEmpty();
    }
}
