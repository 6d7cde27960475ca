package io.convoy.engine.kafka.connection;

import static java.util.Objects.requireNonNull;

import io.convoy.engine.kafka.model.LogBounds;
import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.RecordDigest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.commons.codec.digest.MurmurHash3;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link RecordLogs} on a running cluster. All partitions share their fetches, so the number of round trips
 * depends on the bytes read and not on the number of partitions.
 */
final class LiveRecordLogs implements RecordLogs {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final int MAX_IDLE_POLLS = 300;
    private static final int FETCH_BYTES = 4 << 20;

    /** The fetch size per partition for short ranges. A broker fills it even if only one record is needed. */
    private static final int SHORT_FETCH_BYTES = 32 << 10;

    private static final int SHORT_RANGE = 2_000;
    private static final int SYNCS_PER_PAGE = 100_000;

    private final TopicAndGroupAdmin admin;
    private final Consumers consumers;

    LiveRecordLogs(TopicAndGroupAdmin admin, Consumers consumers) {
        this.admin = admin;
        this.consumers = consumers;
    }

    @Override
    public Map<PartitionId, LogBounds> readBounds(Set<String> topics) {
        ExistingTopics existing = admin.withAdmin(ExistingTopics::new);
        Map<String, TopicDescription> descriptions = existing.describe(topics);
        Set<TopicPartition> partitions = new HashSet<>();
        descriptions.forEach((name, topic) -> topic.partitions()
                .forEach(partition -> partitions.add(new TopicPartition(name, partition.partition()))));
        Map<String, Map<String, String>> settings = admin.readTopicSettings(descriptions.keySet());
        var starts = admin.listOffsets(partitions, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
        var stables = admin.listOffsets(starts.keySet(), OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
        var ends = admin.listOffsets(stables.keySet(), OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        Map<PartitionId, LogBounds> bounds = new HashMap<>();
        ends.forEach((partition, end) -> {
            long start = requireNonNull(starts.get(partition)).offset();
            long stable = Math.max(start, requireNonNull(stables.get(partition)).offset());
            String policy = settings.getOrDefault(partition.topic(), Map.of()).getOrDefault("cleanup.policy", "");
            bounds.put(
                    new PartitionId(partition.topic(), partition.partition()),
                    new LogBounds(start, stable, end.offset() > stable, policy.contains("compact")));
        });
        return bounds;
    }

    @Override
    public Map<LogRange, List<RecordDigest>> readRecords(Collection<LogRange> ranges) {
        return read(ranges, LiveRecordLogs::toDigest);
    }

    @Override
    public void scanOffsetSyncs(String source, Predicate<List<OffsetSync>> pageHandler) {
        readBounds(Set.of(admin.mirrorReader(source).offsetSyncsTopic())).forEach((partition, bounds) -> {
            Set<PartitionId> begun = new HashSet<>();
            for (long end = bounds.stable(); end > bounds.start(); end -= SYNCS_PER_PAGE) {
                LogRange page = new LogRange(partition, bounds.clamp(end - SYNCS_PER_PAGE), end);
                if (!pageHandler.test(OffsetSync.selectCurrent(
                        requireNonNull(read(List.of(page), OffsetSync::parse).get(page)), begun))) {
                    return;
                }
            }
        });
    }

    private <T> Map<LogRange, List<T>> read(
            Collection<LogRange> ranges, Function<ConsumerRecord<byte[], byte[]>, T> parser) {
        Map<LogRange, List<T>> results = new HashMap<>();
        Map<TopicPartition, List<LogRange>> unread = new HashMap<>();
        ranges.forEach(range -> results.put(range, new ArrayList<>()));
        results.keySet().stream()
                .filter(range -> range.size() > 0)
                .sorted(Comparator.comparingLong(LogRange::from))
                .forEach(range -> unread.computeIfAbsent(
                                new TopicPartition(
                                        range.partition().topic(),
                                        range.partition().partition()),
                                partition -> new ArrayList<>())
                        .add(range));
        if (unread.isEmpty()) {
            return results;
        }
        boolean isShort = ranges.stream().mapToLong(LogRange::size).sum() <= (long) SHORT_RANGE * ranges.size();
        try {
            consumers.read(Optional.of("records"), toSettings(isShort ? SHORT_FETCH_BYTES : FETCH_BYTES), consumer -> {
                fetch(consumer, unread, parser, results);
                return true;
            });
        } catch (KafkaException e) {
            throw new UnreachableKafkaException("Kafka reported an error while reading records", e);
        }
        return results;
    }

    /** Passes through each partition once, and seeks over the gaps between its ranges, which are sorted by start. */
    private static <T> void fetch(
            Consumer<byte[], byte[]> consumer,
            Map<TopicPartition, List<LogRange>> unread,
            Function<ConsumerRecord<byte[], byte[]>, T> parser,
            Map<LogRange, List<T>> results) {
        consumer.assign(Set.copyOf(unread.keySet()));
        unread.forEach(
                (partition, ranges) -> consumer.seek(partition, ranges.get(0).from()));
        Map<TopicPartition, Long> positions = new HashMap<>();
        int idlePolls = 0;
        while (!unread.isEmpty()) {
            if (++idlePolls > MAX_IDLE_POLLS) {
                throw new UnreachableKafkaException("Kafka did not deliver the records of "
                        + unread.keySet().iterator().next());
            }
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL_TIMEOUT);
            for (Map.Entry<TopicPartition, List<LogRange>> entry : unread.entrySet()) {
                TopicPartition partition = entry.getKey();
                List<LogRange> ranges = entry.getValue();
                long position = consumer.position(partition);
                if (Objects.equals(positions.put(partition, position), position)) {
                    continue;
                }
                idlePolls = 0;
                ranges.removeIf(range -> {
                    List<T> result = requireNonNull(results.get(range));
                    records.records(partition).stream()
                            .filter(record -> record.offset() >= range.from() && record.offset() < range.to())
                            .limit((long) range.limit() - result.size())
                            .map(parser)
                            .forEach(result::add);
                    return position >= range.to() || result.size() == range.limit();
                });
                if (!ranges.isEmpty() && ranges.get(0).from() > position) {
                    consumer.seek(partition, ranges.get(0).from());
                }
            }
            // A paused partition would keep its prefetched records in memory; an unassigned one releases them.
            if (unread.values().removeIf(List::isEmpty) && !unread.isEmpty()) {
                consumer.assign(Set.copyOf(unread.keySet()));
            }
        }
    }

    private static Map<String, Object> toSettings(int bytesPerPartition) {
        return Map.of(
                ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES,
                ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, bytesPerPartition,
                ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 10_000);
    }

    private static RecordDigest toDigest(ConsumerRecord<byte[], byte[]> record) {
        long key = hash(1, record.key());
        long content = hash(key, record.value());
        for (Header header : record.headers()) {
            content = hash(hash(content, header.key().getBytes(StandardCharsets.UTF_8)), header.value());
        }
        return new RecordDigest(
                record.offset(),
                record.timestamp(),
                record.timestampType() == TimestampType.LOG_APPEND_TIME,
                key,
                content,
                record.value() == null);
    }

    private static long hash(long previous, byte @Nullable [] bytes) {
        return previous * 0x9E3779B97F4A7C15L + (bytes == null ? 1 : MurmurHash3.hash128x64(bytes)[0]);
    }
}
