package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds records that clients have written to the copies, and keeps them in the {@link TopicOwnership}, because later copies
 * hide them. A partition that has grown since the previous scan has such a record if one of these holds:
 *
 * <ul>
 * <li>Its broker knows another producer than MirrorMaker, which requires idempotence.
 * <li>Its last stable offset follows a record. MirrorMaker ends each batch with a marker.
 * <li>One of its new records is not among the source's. Only partitions with few new records are compared.
 * </ul>
 */
public record OwnRecordScanner(MirrorRoute route, TopicLogs source, TopicLogs destination, RunNotes notes) {

    private static final NoteKey<ScanPositions> KEY = new NoteKey<>("kafka/own-record-scan", ScanPositions.class);
    private static final int COMPARED_OFFSETS_PER_SCAN = 10_000;

    /** Where the next scan begins, by the source's partition. */
    record ScanPositions(Map<String, ScanPosition> partitions) {}

    /**
     * Every copy from {@code copyOffset} on has its original at {@code sourceOffset} or later.
     *
     * @param ids a hash of the ids of both topics
     * @param unstable a later position, which an open transaction kept the scan from reaching
     */
    record ScanPosition(int ids, long sourceOffset, long copyOffset, Optional<Mark> unstable) {

        /** Advances to the last stable offset, because the records behind it cannot be compared yet. */
        ScanPosition advance(Mark end, long stable) {
            if (stable >= end.copyOffset()) {
                return end.toPosition(ids);
            }
            Optional<Mark> passed = unstable.filter(mark -> mark.copyOffset() <= stable);
            return new ScanPosition(
                    ids,
                    passed.map(Mark::sourceOffset).orElse(sourceOffset),
                    Math.max(copyOffset, stable),
                    Optional.of(passed.isPresent() ? end : unstable.orElse(end)));
        }
    }

    /** MirrorMaker's offset in the source, and the copy's end just afterwards. */
    record Mark(long sourceOffset, long copyOffset) {
        ScanPosition toPosition(int ids) {
            return new ScanPosition(ids, sourceOffset, copyOffset, Optional.empty());
        }
    }

    /** Brings the ownership of these topics of the source up to date. Nothing is read before the first {@link #scan}. */
    public TopicOwnership refresh(Predicate<String> topics) {
        if (notes.find(KEY).isPresent()) {
            scan(topics);
        }
        return TopicOwnership.load(notes);
    }

    /** Scans these topics of the source, and returns the number of partitions that the scans cover. */
    public int scan(Predicate<String> topics) {
        // In this order, each reading includes all records that the one before it refers to.
        Function<PartitionId, Optional<Long>> copied = destination.readCopiedOffsets(route.source());
        Map<PartitionId, LogSpan> copies = destination.readLogs();
        Map<PartitionId, Long> stable = destination.readStableOffsets();
        Map<String, String> copyIds = destination.readTopicIds();
        Map<PartitionId, LogSpan> originals = source.readLogs();
        Map<String, String> sourceIds = source.readTopicIds();
        TopicOwnership ownership = TopicOwnership.load(notes).withOwnRecords(Map.of(), copyIds, copies);
        Map<String, ScanPosition> positions =
                new TreeMap<>(notes.find(KEY).map(ScanPositions::partitions).orElse(Map.of()));
        Map<PartitionId, ScanPosition> grown = new TreeMap<>();
        copies.forEach((copy, log) -> route.findOriginal(copy.topic())
                .filter(topics.and(sourceIds::containsKey))
                .ifPresent(topic -> {
                    PartitionId original = new PartitionId(topic, copy.partition());
                    int ids = Objects.hash(sourceIds.get(topic), copyIds.get(copy.topic()));
                    // A position beyond the end is that of a deleted topic, and MirrorMaker will go back to the start.
                    long sourceEnd =
                            originals.getOrDefault(original, new LogSpan(0, 0)).end();
                    Mark end = new Mark(
                            copied.apply(original)
                                    .filter(offset -> offset <= sourceEnd)
                                    .orElse(0L),
                            log.end());
                    ScanPosition previous = positions.get(original.toString());
                    if (previous == null || previous.ids() != ids) {
                        positions.put(original.toString(), end.toPosition(ids));
                        return;
                    }
                    positions.put(original.toString(), previous.advance(end, stable.getOrDefault(copy, 0L)));
                    if (log.lagFrom(previous.copyOffset()) > 0) {
                        grown.put(original, previous);
                    }
                }));
        ownership
                .withOwnRecords(grown.isEmpty() ? Map.of() : findOwnRecords(grown, ownership), copyIds, copies)
                .save(notes);
        notes.put(KEY, new ScanPositions(positions));
        return positions.size();
    }

    private Map<PartitionId, Long> findOwnRecords(Map<PartitionId, ScanPosition> grown, TopicOwnership ownership) {
        Set<PartitionId> written = destination.listPartitionsWithKnownClients(
                grown.keySet().stream().map(route::toCopy).collect(Collectors.toSet()), route.source());
        Map<PartitionId, Long> found = new HashMap<>();
        if (!written.isEmpty()) {
            found.putAll(destination.readLogs().entrySet().stream()
                    .filter(log -> written.contains(log.getKey()))
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, log -> log.getValue().end())));
        }
        OffsetTranslator translator = new OffsetTranslator(route, source, destination, true);
        List<OwnRecordCheck> checks = new ArrayList<>();
        translator
                .readPartitions(grown.keySet().stream().map(PartitionId::topic).collect(Collectors.toSet()))
                .mirrored()
                .forEach(partition -> Optional.ofNullable(
                                grown.get(partition.original().id()))
                        .ifPresent(position -> checks.add(new OwnRecordCheck(partition, position))));
        // Partitions with known records come last, so that released writers do not use up the comparisons.
        checks.sort(Comparator.comparing((OwnRecordCheck check) ->
                        ownership.hasOwnRecordBefore(check.toRange().partition(), Long.MAX_VALUE))
                .thenComparingLong(OwnRecordCheck::countOffsets));
        long offsets = 0;
        for (OwnRecordCheck check : checks) {
            offsets += check.countOffsets();
            if (offsets > COMPARED_OFFSETS_PER_SCAN) {
                check.limitToLastOffset();
            }
        }
        translator.runAll(checks);
        checks.forEach(check ->
                check.result().ifPresent(offset -> found.put(check.toRange().partition(), offset + 1)));
        return found;
    }
}
