package io.convoy.engine.kafka.simulation.twoclusters;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import io.convoy.Stubs;
import io.convoy.simulation.VirtualTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/** Convoy's own consumer. It has no group, reads only committed records, and never resets its position. */
@SuppressWarnings("unchecked")
final class LogConsumer implements Stubs.Behavior {

    private static final int OFFSETS_PER_FETCH = 500;

    private final ClusterLink link;
    private final RecordCluster cluster;
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    LogConsumer(ClusterLink link) {
        this.link = link;
        this.cluster = link.cluster();
    }

    @Override
    public @Nullable Object answer(String method, Object[] arguments) {
        return switch (method) {
            case "partitionsFor" -> listPartitions((String) arguments[0]);
            case "assign" -> positions.keySet().retainAll((Collection<TopicPartition>) arguments[0]);
            case "seek" -> positions.put((TopicPartition) arguments[0], (Long) arguments[1]);
            case "seekToBeginning" -> {
                positions.putAll(listOffsets((Collection<TopicPartition>) arguments[0], log -> log.start));
                yield null;
            }
            case "endOffsets" ->
                listOffsets(
                        (Collection<TopicPartition>) arguments[0], log -> log.findLimit(IsolationLevel.READ_COMMITTED));
            case "position" -> positions.get((TopicPartition) arguments[0]);
            case "poll" -> poll((Duration) arguments[0]);
            case "close" -> null;
            default -> throw new AssertionError("The simulation has no " + method);
        };
    }

    private List<PartitionInfo> listPartitions(String topic) {
        link.requireOpen();
        return cluster.listLogs(topic).stream()
                .map(log -> new PartitionInfo(topic, log.id.partition(), Node.noNode(), new Node[0], new Node[0]))
                .toList();
    }

    private Map<TopicPartition, Long> listOffsets(
            Collection<TopicPartition> partitions, Function<RecordLog, Long> offset) {
        link.requireOpen();
        return Maps.toMap(partitions, partition -> offset.apply(cluster.getLog(partition)));
    }

    private ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        cluster.beforeCall.run();
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> records = new HashMap<>();
        if (link.isOpen()) {
            positions.keySet().forEach(partition -> cluster.findLog(partition)
                    .map(this::fetch)
                    .filter(fetched -> !fetched.isEmpty())
                    .ifPresent(fetched -> records.put(partition, fetched)));
        }
        VirtualTime.spend(records.isEmpty() ? timeout : Duration.ZERO);
        return new ConsumerRecords<>(records, Map.of());
    }

    private List<ConsumerRecord<byte[], byte[]>> fetch(RecordLog log) {
        long from = requireNonNull(positions.get(log.id));
        if (!log.isInRange(from)) {
            throw new OffsetOutOfRangeException(Map.of(log.id, from));
        }
        long to = Math.min(from + OFFSETS_PER_FETCH, log.findLimit(IsolationLevel.READ_COMMITTED));
        positions.put(log.id, Math.max(from, to));
        return log.read(from, to, IsolationLevel.READ_COMMITTED).stream()
                .map(entry -> toRecord(log.id, entry.offset(), entry.payload()))
                .toList();
    }

    private static ConsumerRecord<byte[], byte[]> toRecord(TopicPartition partition, long offset, Payload payload) {
        String value = payload.value();
        return new ConsumerRecord<>(
                partition.topic(),
                partition.partition(),
                offset,
                payload.timestamp(),
                TimestampType.CREATE_TIME,
                -1,
                payload.countBytes(),
                payload.key().getBytes(StandardCharsets.ISO_8859_1),
                value == null ? null : value.getBytes(StandardCharsets.ISO_8859_1),
                new RecordHeaders(),
                Optional.empty());
    }
}
