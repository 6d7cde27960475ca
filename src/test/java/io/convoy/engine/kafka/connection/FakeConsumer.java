package io.convoy.engine.kafka.connection;

import com.google.common.collect.Maps;
import io.convoy.ReadFaults;
import io.convoy.Stubs;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A consumer of a {@link FakeKafka}, whose requests pass through {@link ReadFaults}. */
final class FakeConsumer implements Stubs.Behavior {

    private static final String OFFSETS_TOPIC_PREFIX = "mm2-offsets.";

    private final String source;
    private final FakeKafka kafka;
    private final ReadFaults faults;
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    FakeConsumer(String source, FakeKafka kafka, ReadFaults faults) {
        this.source = source;
        this.kafka = kafka;
        this.faults = faults;
    }

    @Override
    public @Nullable Object answer(String method, Object[] arguments) {
        return switch (method) {
            case "partitionsFor" ->
                faults.read(
                        source,
                        method + " " + arguments[0],
                        () -> List.of(
                                new PartitionInfo((String) arguments[0], 0, Node.noNode(), new Node[0], new Node[0])),
                        FakeAdmin::createError);
            case "assign" -> {
                Collection<?> partitions = (Collection<?>) arguments[0];
                positions.keySet().retainAll(partitions);
                partitions.forEach(partition -> positions.putIfAbsent((TopicPartition) partition, 0L));
                yield null;
            }
            case "seek" -> {
                positions.put((TopicPartition) arguments[0], (Long) arguments[1]);
                yield null;
            }
            case "position" -> positions.get((TopicPartition) arguments[0]);
            case "endOffsets" ->
                Maps.toMap(positions.keySet(), partition ->
                        (long) listRecords(partition).size());
            case "poll" ->
                new ConsumerRecords<>(
                        Maps.filterValues(Maps.toMap(positions.keySet(), this::poll), records -> !records.isEmpty()),
                        Map.of());
            case "seekToBeginning", "close" -> null;
            default -> throw new AssertionError("The fake has no method " + method);
        };
    }

    private List<ConsumerRecord<byte[], byte[]>> poll(TopicPartition partition) {
        long position = positions.getOrDefault(partition, 0L);
        List<ConsumerRecord<byte[], byte[]>> records = faults.read(
                source,
                "poll " + partition,
                () -> listRecords(partition).stream().skip(position).toList(),
                FakeAdmin::createError);
        positions.put(partition, position + records.size());
        return records;
    }

    private List<ConsumerRecord<byte[], byte[]>> listRecords(TopicPartition partition) {
        if (partition.topic().startsWith(OFFSETS_TOPIC_PREFIX)) {
            return kafka.copiedOffsets.entrySet().stream()
                    .map(copied -> createRecord(
                            partition,
                            0,
                            "[\"MirrorSourceConnector\",{\"partition\":0,\"topic\":\"" + copied.getKey() + "\"}]",
                            "{\"offset\":" + (copied.getValue() - 1) + "}"))
                    .toList();
        }
        long endOffset = Optional.ofNullable(kafka.topics.get(partition.topic()))
                .map(topic -> topic.endOffset)
                .orElse(0L);
        return IntStream.range(0, (int) endOffset)
                .mapToObj(offset -> createRecord(partition, offset, "key", "value"))
                .toList();
    }

    private static ConsumerRecord<byte[], byte[]> createRecord(
            TopicPartition partition, long offset, String key, String value) {
        return new ConsumerRecord<>(
                partition.topic(),
                0,
                offset,
                key.getBytes(StandardCharsets.UTF_8),
                value.getBytes(StandardCharsets.UTF_8));
    }
}
