package io.convoy.engine.kafka.offsets;

import static java.util.Objects.requireNonNull;

import io.convoy.engine.kafka.connection.RecordLogs;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.LogBounds;
import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.PartitionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Translates offsets between the source and the destination of a MirrorMaker, in one direction. Offsets cannot simply be
 * subtracted, because each log has its own transaction markers, aborted records, retention and compaction.
 *
 * <ol>
 * <li>A position waits until every record before it has been copied.
 * <li>A {@link TimestampSearch} finds most positions with one short read from each cluster. A {@link TwinCheck} confirms
 *     those with a short lag.
 * <li>The others get a {@link BackwardScan} from MirrorMaker's next offset sync. If a killed worker has lost the last
 *     sync, the scan starts at the ends of the completely copied logs.
 * </ol>
 */
final class OffsetTranslator {
    private final MirrorRoute route;
    private final TopicLogs destination;
    private final RecordLogs originals;
    private final RecordLogs copies;
    private final boolean isForward;

    OffsetTranslator(MirrorRoute route, TopicLogs source, TopicLogs destination, boolean isForward) {
        this.route = route;
        this.destination = destination;
        this.originals = source.openRecords();
        this.copies = destination.openRecords();
        this.isForward = isForward;
    }

    /**
     * The partitions of some topics.
     *
     * @param withoutCopy the source's partitions that the destination does not have
     */
    record Partitions(List<MirroredPartition> mirrored, Set<PartitionId> withoutCopy) {}

    /** Reads the partitions of these topics of the source. */
    Partitions readPartitions(Set<String> topics) {
        // In this order, each reading includes all records that the one before it refers to.
        Function<PartitionId, Optional<Long>> copied = destination.readCopiedOffsets(route.source());
        Map<PartitionId, LogBounds> copyBounds =
                copies.readBounds(topics.stream().map(route.prefix()::concat).collect(Collectors.toSet()));
        List<MirroredPartition> mirrored = new ArrayList<>();
        Set<PartitionId> withoutCopy = new TreeSet<>();
        new TreeMap<>(originals.readBounds(topics)).forEach((id, bounds) -> {
            LogBounds copy = copyBounds.get(route.toCopy(id));
            if (copy == null) {
                withoutCopy.add(id);
            } else {
                mirrored.add(new MirroredPartition(
                        new PartitionLog(id, bounds),
                        new PartitionLog(route.toCopy(id), copy),
                        copied.apply(id).orElse(0L),
                        isForward));
            }
        });
        if (mirrored.stream().anyMatch(MirroredPartition::startsAfterCopied)) {
            // The source cannot show that these partitions have records left to copy, but MirrorMaker's progress can.
            Function<PartitionId, Optional<Long>> copiedNow = destination.readCopiedOffsets(route.source());
            mirrored.replaceAll(
                    partition -> copiedNow.apply(partition.original().id()).orElse(0L) > partition.copied()
                            ? partition.withCopyInProgress()
                            : partition);
        }
        return new Partitions(mirrored, withoutCopy);
    }

    /** Translates the positions. Those that have to wait for MirrorMaker or for an open transaction are left out. */
    Map<LogPosition, TranslatedOffset> translate(Collection<LogPosition> positions) {
        Map<LogPosition, TranslatedOffset> results = new HashMap<>();
        List<TimestampSearch> searches = new ArrayList<>();
        for (LogPosition position : selectCopied(positions)) {
            LogBounds to = position.partition().to().bounds();
            if ((position.offset() == 0 && (to.start() == 0 || !isForward))
                    || (isForward && position.partition().copied() == 0)) {
                results.put(position, TranslatedOffset.exact(to.start()));
            } else {
                searches.add(new TimestampSearch(position));
            }
        }
        runAll(searches);
        List<SyncBracket> brackets = new ArrayList<>();
        List<TwinCheck> checks = new ArrayList<>();
        searches.forEach(search -> search.result()
                .ifPresentOrElse(
                        offset -> checks.add(new TwinCheck(search.position(), offset)),
                        () -> brackets.add(new SyncBracket(search.position()))));
        runAll(checks);
        checks.forEach(check -> check.result()
                .ifPresentOrElse(
                        offset -> results.put(check.position(), offset),
                        () -> brackets.add(new SyncBracket(check.position()))));
        if (!brackets.isEmpty()) {
            List<BackwardScan> scans = planScans(brackets);
            runAll(scans);
            scans.forEach(scan -> results.put(scan.position(), scan.result()));
        }
        return results;
    }

    /** Returns the positions that records of the destination's own producers precede. Compacted logs cannot show this. */
    Set<LogPosition> findInterleaved(Map<LogPosition, TranslatedOffset> results) {
        List<LogPosition> positions = results.keySet().stream()
                .filter(position -> isForward && !position.partition().isCompacted())
                .toList();
        Set<String> written = listWithOtherProducers(
                positions.stream().map(LogPosition::partition).toList());
        List<InterleavingCheck> checks = positions.stream()
                .filter(position ->
                        written.contains(position.partition().copy().id().topic()))
                .map(position -> new InterleavingCheck(position, requireNonNull(results.get(position))))
                .toList();
        runAll(checks);
        return checks.stream()
                .filter(InterleavingCheck::isInterleaved)
                .map(InterleavingCheck::position)
                .collect(Collectors.toSet());
    }

    void runAll(Collection<? extends LogComparison> comparisons) {
        LogComparison.runAll(comparisons, isForward ? originals : copies, isForward ? copies : originals);
    }

    /** Selects the positions before which every record is committed and copied. */
    private List<LogPosition> selectCopied(Collection<LogPosition> positions) {
        List<LogPosition> stable = positions.stream()
                .distinct()
                .filter(position -> !awaitsTransaction(position))
                .toList();
        return isForward
                ? selectWithoutRecords(stable, position -> toUncopiedRange(position.partition(), position.offset()))
                : stable;
    }

    private boolean awaitsTransaction(LogPosition position) {
        MirroredPartition partition = position.partition();
        LogBounds from = partition.from().bounds();
        // Kafka Streams deletes records as soon as it has read them, when their copies may still be uncommitted.
        return (from.hasOpenTransaction() && position.offset() > from.stable())
                || (isForward
                        && partition.startsAfterCopied()
                        && partition.copy().bounds().hasOpenTransaction()
                        && listWithOtherProducers(List.of(partition)).isEmpty());
    }

    private static LogRange toUncopiedRange(MirroredPartition partition, long end) {
        LogRange range = partition.original().range(partition.copied(), end);
        return new LogRange(range.partition(), range.from(), range.to(), 1);
    }

    private <T> List<T> selectWithoutRecords(List<T> items, Function<T, LogRange> toSourceRange) {
        var records = originals.readRecords(items.stream().map(toSourceRange).toList());
        return items.stream()
                .filter(item ->
                        requireNonNull(records.get(toSourceRange.apply(item))).isEmpty())
                .toList();
    }

    private List<BackwardScan> planScans(List<SyncBracket> brackets) {
        Map<PartitionId, List<SyncBracket>> byPartition = brackets.stream()
                .collect(Collectors.groupingBy(
                        bracket -> bracket.partition().original().id()));
        copies.scanOffsetSyncs(route.source(), syncs -> {
            syncs.forEach(sync ->
                    byPartition.getOrDefault(sync.partition(), List.of()).forEach(bracket -> bracket.add(sync)));
            return brackets.stream().anyMatch(SyncBracket::needsOlderSyncs);
        });
        List<BackwardScan> scans = new ArrayList<>();
        List<SyncBracket> withoutSync = new ArrayList<>();
        brackets.forEach(bracket -> bracket.findScan().ifPresentOrElse(scans::add, () -> withoutSync.add(bracket)));
        List<SyncBracket> complete =
                selectWithoutRecords(withoutSync, bracket -> toUncopiedRange(bracket.partition(), Long.MAX_VALUE));
        Set<String> written = listWithOtherProducers(
                complete.stream().map(SyncBracket::partition).toList());
        for (SyncBracket bracket : complete) {
            PartitionLog copy = bracket.partition().copy();
            boolean hasOtherProducers = written.contains(copy.id().topic());
            if (hasOtherProducers || !copy.bounds().hasOpenTransaction()) {
                scans.add(bracket.scanFromEnds(hasOtherProducers));
            }
        }
        return scans;
    }

    private Set<String> listWithOtherProducers(List<MirroredPartition> partitions) {
        return partitions.isEmpty()
                ? Set.of()
                : destination.listTopicsWithOtherProducers(
                        partitions.stream()
                                .map(partition -> partition.copy().id())
                                .collect(Collectors.toSet()),
                        route.source());
    }
}
