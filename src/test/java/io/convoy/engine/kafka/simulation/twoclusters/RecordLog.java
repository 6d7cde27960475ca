package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** The log of one partition, which all its replicas share. Retention and compaction work on whole segments. */
final class RecordLog {

    static final long NO_PRODUCER_ID = -1;

    private static final Duration PRODUCER_EXPIRY = Duration.ofDays(1);

    /** One record. A transaction marker takes an offset, but has no entry. */
    record Entry(long offset, Payload payload, boolean isAborted) {}

    private record Segment(long firstTimestamp, long largestTimestamp) {}

    final TopicPartition id;
    final Set<String> groupsWithGivenOffset = new HashSet<>();
    final RecordTopic topic;

    long start;
    long end;

    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final NavigableMap<Long, Segment> segments = new TreeMap<>();
    private final Map<Long, ProducerState> producers = new TreeMap<>();
    private final Map<Long, Long> tombstoneDeadlines = new HashMap<>();

    RecordLog(RecordTopic topic, int partition) {
        this.topic = topic;
        this.id = new TopicPartition(topic.name, partition);
    }

    /** Appends a record outside a transaction. Only an idempotent producer has an id. */
    void append(Payload payload, long producerId) {
        addEntry(payload, false);
        if (producerId != NO_PRODUCER_ID) {
            producers.put(
                    producerId,
                    new ProducerState(
                            producerId, 0, 0, payload.timestamp(), OptionalInt.empty(), OptionalLong.empty()));
        }
    }

    /** Appends a record whose transaction stays open until {@link #endTransaction}. */
    void appendInTransaction(Payload payload, long producerId, boolean willAbort) {
        if (!isInTransaction(producerId)) {
            OptionalInt epoch = Optional.ofNullable(producers.get(producerId))
                    .map(ProducerState::coordinatorEpoch)
                    .orElse(OptionalInt.empty());
            producers.put(
                    producerId, new ProducerState(producerId, 0, 0, payload.timestamp(), epoch, OptionalLong.of(end)));
        }
        addEntry(payload, willAbort);
    }

    void endTransaction(long producerId) {
        if (isInTransaction(producerId)) {
            long now = VirtualTime.currentTimeMillis();
            producers.put(
                    producerId, new ProducerState(producerId, 0, 0, now, OptionalInt.of(0), OptionalLong.empty()));
            takeOffset(now);
        }
    }

    private boolean isInTransaction(long producerId) {
        ProducerState producer = producers.get(producerId);
        return producer != null && producer.currentTransactionStartOffset().isPresent();
    }

    private void addEntry(Payload payload, boolean isAborted) {
        entries.put(end, new Entry(end, payload, isAborted));
        takeOffset(payload.timestamp());
    }

    private void takeOffset(long timestamp) {
        Map.Entry<Long, Segment> active = segments.lastEntry();
        if (active == null || timestamp - active.getValue().firstTimestamp() > topic.getNumber("segment.ms")) {
            segments.put(end, new Segment(timestamp, timestamp));
        } else if (timestamp > active.getValue().largestTimestamp()) {
            segments.put(active.getKey(), new Segment(active.getValue().firstTimestamp(), timestamp));
        }
        end++;
    }

    /** Returns the offset up to which a consumer can read. */
    long findLimit(IsolationLevel isolation) {
        long limit = end;
        if (isolation == IsolationLevel.READ_COMMITTED) {
            for (ProducerState producer : producers.values()) {
                limit = Math.min(limit, producer.currentTransactionStartOffset().orElse(end));
            }
        }
        return Math.max(start, limit);
    }

    boolean isInRange(long offset) {
        return start <= offset && offset <= end;
    }

    List<Entry> read(long from, long to, IsolationLevel isolation) {
        List<Entry> result = new ArrayList<>();
        for (Entry entry : entries.subMap(from, Math.max(from, to)).values()) {
            if (!entry.isAborted() || isolation == IsolationLevel.READ_UNCOMMITTED) {
                result.add(entry);
            }
        }
        return result;
    }

    List<Write> listWrites() {
        return listWritesBefore(end);
    }

    List<Write> listWritesBefore(long offset) {
        return read(start, offset, IsolationLevel.READ_COMMITTED).stream()
                .map(entry -> entry.payload().write())
                .filter(Objects::nonNull)
                .toList();
    }

    List<ProducerState> listProducers() {
        long oldest = VirtualTime.currentTimeMillis() - PRODUCER_EXPIRY.toMillis();
        return producers.values().stream()
                .filter(producer -> producer.lastTimestamp() > oldest || isInTransaction(producer.producerId()))
                .toList();
    }

    /** Returns the start of the first segment that this retention keeps. */
    long findRetainedStart(long retentionMillis) {
        long oldest = retentionMillis < 0 ? 0 : VirtualTime.currentTimeMillis() - retentionMillis;
        return segments.entrySet().stream()
                .filter(segment -> segment.getValue().largestTimestamp() >= oldest)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(end);
    }

    void applyRetention() {
        long retained = findRetainedStart(topic.getNumber(RecordTopic.RETENTION));
        listWritesBefore(retained).forEach(write -> write.isExpired = true);
        entries.headMap(retained).clear();
        segments.headMap(retained).clear();
        start = retained;
    }

    /** Keeps each key's latest record in the closed segments. A tombstone's retention begins at its first compaction. */
    void compact() {
        long limit = Math.min(findLimit(IsolationLevel.READ_COMMITTED), segments.isEmpty() ? 0 : segments.lastKey());
        Set<String> laterKeys = new HashSet<>();
        for (Entry entry :
                List.copyOf(entries.headMap(limit, false).descendingMap().values())) {
            if (entry.isAborted() || !laterKeys.add(entry.payload().key()) || isExpiredTombstone(entry)) {
                entries.remove(entry.offset());
                Write write = entry.payload().write();
                if (write != null && !entry.isAborted()) {
                    write.isExpired = true;
                }
            }
        }
    }

    private boolean isExpiredTombstone(Entry entry) {
        long now = VirtualTime.currentTimeMillis();
        return entry.payload().value() == null
                && now
                        > tombstoneDeadlines.computeIfAbsent(
                                entry.offset(), offset -> now + topic.getNumber("delete.retention.ms"));
    }
}
