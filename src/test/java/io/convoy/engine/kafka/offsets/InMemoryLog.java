package io.convoy.engine.kafka.offsets;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import io.convoy.Stubs;
import io.convoy.engine.kafka.connection.OffsetSync;
import io.convoy.engine.kafka.connection.RecordLogs;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.LogBounds;
import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.RecordDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** A cluster with one partition, in which tests place records at any offsets. It counts what is read. */
public final class InMemoryLog implements RecordLogs {
    public static final PartitionId PARTITION = new PartitionId("orders", 0);

    public final TreeMap<Long, RecordDigest> records = new TreeMap<>();
    final List<OffsetSync> syncs = new ArrayList<>();
    long start;
    long end;
    long copied;
    long openTransaction = Long.MAX_VALUE;
    boolean isCompacted;
    boolean hasBrokerTime;
    boolean hasOtherProducer;
    long recordsRead;
    Runnable beforeBoundsAreRead = () -> {};

    /** Appends a record, and returns its offset. */
    public long append(long timestamp, long key, long value) {
        records.put(
                end,
                new RecordDigest(
                        end,
                        hasBrokerTime ? 9_000_000 + end : timestamp,
                        hasBrokerTime,
                        key,
                        (key * 1_000_003 + value) << 24));
        return end++;
    }

    void deleteBefore(long offset) {
        start = offset;
        records.headMap(offset).clear();
    }

    public void compactBefore(long offset) {
        isCompacted = true;
        Set<Long> keys = new HashSet<>();
        records.headMap(offset, false).descendingMap().values().removeIf(record -> !keys.add(record.key()));
    }

    private Function<PartitionId, Optional<Long>> readCopiedOffsets() {
        Optional<Long> reading = Optional.of(copied);
        return partition -> reading;
    }

    TopicLogs asTopicLogs() {
        return Stubs.create(TopicLogs.class, (method, arguments) -> switch (method) {
            case "openRecords" -> this;
            case "readLogs" -> Map.of(PARTITION, new LogSpan(start, end));
            case "readStableOffsets" -> Map.of(PARTITION, Math.min(end, openTransaction));
            case "readTopicIds" -> Map.of(PARTITION.topic(), "id");
            case "listPartitionsWithKnownClients" -> Set.of();
            case "readCopiedOffsets" -> readCopiedOffsets();
            case "listTopicsWithOtherProducers" -> hasOtherProducer ? Set.of(PARTITION.topic()) : Set.of();
            default -> throw new AssertionError(method);
        });
    }

    @Override
    public Map<PartitionId, LogBounds> readBounds(Set<String> topics) {
        beforeBoundsAreRead.run();
        return Map.of(
                PARTITION, new LogBounds(start, Math.min(end, openTransaction), openTransaction < end, isCompacted));
    }

    @Override
    public Map<LogRange, List<RecordDigest>> readRecords(Collection<LogRange> ranges) {
        Map<LogRange, List<RecordDigest>> results = new HashMap<>();
        for (LogRange range : ranges) {
            // A stream would first count all records of the range.
            List<RecordDigest> found = Lists.newArrayList(Iterators.limit(
                    records.subMap(range.from(), Math.max(range.from(), range.to()))
                            .values()
                            .iterator(),
                    range.limit()));
            recordsRead += found.size();
            results.put(range, found);
        }
        return results;
    }

    @Override
    public void scanOffsetSyncs(String source, Predicate<List<OffsetSync>> pageHandler) {
        int page = syncs.size();
        while (page > 0 && pageHandler.test(syncs.subList(Math.max(0, page - 3), page))) {
            page -= 3;
        }
    }
}
