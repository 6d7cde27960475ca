package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds copies that keep deleted keys. Compaction removes a tombstone after {@code delete.retention.ms}, and the offsets show no trace of it.
 * The keys of a partition are therefore compared if its copy may have been behind for that long, and only then. Partitions take turns, and a
 * large one takes many readings.
 */
final class MissedTombstoneDetector {

    private static final NoteKey<Watermarks> KEY = new NoteKey<>("kafka/tombstone-watermarks", Watermarks.class);

    /** A shorter retention would have a healthy copy compared at every reading. */
    private static final Duration MIN_LAG = Duration.ofMinutes(5);

    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);
    private static final int RECORDS_PER_READING = 200_000;
    private static final int PARTITIONS_PER_READING = 50;

    private final MirrorReading reading;
    private final RunNotes notes;
    private final Instant now;
    private final Map<PartitionId, CopyWatermark> copies = new TreeMap<>();
    private Optional<Unfinished> unfinished = Optional.empty();

    record Watermarks(Instant at, Map<String, CopyWatermark> partitions, Optional<Unfinished> unfinished) {}

    /**
     * The comparison that the next reading resumes.
     *
     * @param isStale whether further tombstones may have expired since it began
     */
    record Unfinished(String partition, KeyComparison.Cursor cursor, boolean isStale) {}

    /**
     * The topics that are not known to be free of deleted keys.
     *
     * @param problems the first finding of each topic
     * @param suspects the topics with a partition that is yet to pass a comparison
     */
    record Result(Map<String, String> problems, Set<String> suspects) {}

    MissedTombstoneDetector(MirrorReading reading, RunNotes notes, Instant now) {
        this.reading = reading;
        this.notes = notes;
        this.now = now;
    }

    /** Updates the run's watermarks, and continues the comparisons unless the initial copy is still running. */
    Result detect(Map<String, TopicHistory> histories, boolean isInitialCopy) {
        // A restored run may find copies whose history it has lost.
        Watermarks previous = notes.find(KEY)
                .orElseGet(() ->
                        new Watermarks(notes.mayHaveStored(KEY) ? Instant.EPOCH : now, Map.of(), Optional.empty()));
        unfinished = previous.unfinished();
        Predicate<TopicDefinition> isReleased = TopicOwnership.loadReleaseFilter(notes);
        for (TopicDefinition topic : reading.compactedTopics().values()) {
            List<PartitionHistory> partitions =
                    histories.getOrDefault(topic.name(), TopicHistory.NEW).partitions();
            for (int index = 0; index < partitions.size(); index++) {
                PartitionId partition = new PartitionId(topic.name(), index);
                CopyWatermark known = previous.partitions()
                        .getOrDefault(partition.toString(), CopyWatermark.ofEmptyCopy(previous.at()));
                copies.put(partition, update(partition, partitions.get(index), known, isReleased.test(topic)));
            }
        }
        Result result = new Result(new TreeMap<>(), new TreeSet<>());
        if (!isInitialCopy) {
            compareDuePartitions();
            copies.forEach((partition, copy) -> {
                copy.mismatch()
                        .ifPresent(mismatch -> result.problems().putIfAbsent(partition.topic(), mismatch.detail()));
                copy.compareAt().ifPresent(due -> result.suspects().add(partition.topic()));
            });
        }
        Map<String, CopyWatermark> stored = new TreeMap<>(previous.partitions());
        copies.forEach((partition, copy) -> stored.put(partition.toString(), copy));
        notes.put(KEY, new Watermarks(now, stored, unfinished));
        return result;
    }

    static boolean hasFoundDeletedKeys(String topic, int partitionCount, RunNotes notes) {
        Map<String, CopyWatermark> known =
                notes.find(KEY).map(Watermarks::partitions).orElse(Map.of());
        return IntStream.range(0, partitionCount)
                .mapToObj(index -> known.get(new PartitionId(topic, index).toString()))
                .anyMatch(copy -> copy != null && copy.mismatch().isPresent());
    }

    private CopyWatermark update(
            PartitionId partition, PartitionHistory history, CopyWatermark known, boolean isReleased) {
        if (reading.findCopyEnd(partition) == 0) {
            // An empty copy has no value that a tombstone would have to delete.
            return CopyWatermark.ofEmptyCopy(now);
        }
        Duration lag = Duration.between(known.copiedUntil(), now);
        boolean isOverdue = !known.isIdleAt(history.end())
                && lag.compareTo(MIN_LAG) > 0
                && lag.compareTo(getTopic(partition).tombstoneRetention()) > 0;
        if (isOverdue && findUnfinished(partition).isPresent()) {
            unfinished =
                    unfinished.map(comparison -> new Unfinished(comparison.partition(), comparison.cursor(), true));
        }
        CopyWatermark advanced =
                (isReleased ? known : known.withMirroredEnd(reading.findCopyEnd(partition))).advance(history, now);
        // The lag is remembered, because a retention that is raised later brings no tombstone back.
        return isOverdue ? advanced.suspect(now) : advanced;
    }

    private void compareDuePartitions() {
        List<PartitionId> due = copies.keySet().stream()
                .filter(partition -> getWatermark(partition)
                        .compareAt()
                        .filter(at -> !at.isAfter(now))
                        .isPresent())
                .sorted(Comparator.comparing((PartitionId partition) ->
                                findUnfinished(partition).isEmpty())
                        .thenComparing(
                                partition -> getWatermark(partition).compareAt().orElseThrow()))
                .limit(PARTITIONS_PER_READING)
                .toList();
        unfinished = due.stream().findFirst().flatMap(this::findUnfinished);
        long budget = RECORDS_PER_READING;
        for (int index = 0; index < due.size() && budget > 0; index++) {
            budget -= compare(due.get(index), budget);
        }
    }

    /** Returns the number of records read. */
    private long compare(PartitionId partition, long budget) {
        CopyWatermark copy = getWatermark(partition);
        boolean isStale = unfinished.filter(Unfinished::isStale).isPresent();
        KeyComparison comparison = new KeyComparison(
                KeyComparison.Log.read(reading.destination().openRecords(), reading.toCopy(partition)),
                KeyComparison.Log.read(reading.source().openRecords(), partition),
                getTopic(partition)
                        .findRetention()
                        .map(retention -> now.toEpochMilli() - retention.toMillis())
                        .orElse(Long.MIN_VALUE),
                unfinished
                        .map(Unfinished::cursor)
                        .orElseGet(() ->
                                KeyComparison.Cursor.begin(copy.mirroredEnd().orElse(0L))));
        long recordsRead = comparison.advance(budget);
        Optional<List<Long>> deleted = comparison.findDeletedKeys();
        unfinished = deleted.isPresent()
                ? Optional.empty()
                : Optional.of(new Unfinished(partition.toString(), comparison.toCursor(), isStale));
        deleted.ifPresent(offsets -> {
            CopyWatermark compared = copy.afterComparison(
                    offsets.isEmpty()
                            ? Optional.empty()
                            : Optional.of(new CopyWatermark.Mismatch(
                                    describeDeletedKeys(partition, offsets), now.plus(RECHECK_INTERVAL))));
            copies.put(partition, isStale ? compared.suspect(now) : compared);
        });
        return recordsRead;
    }

    private Optional<Unfinished> findUnfinished(PartitionId partition) {
        return unfinished.filter(comparison -> comparison.partition().equals(partition.toString()));
    }

    private CopyWatermark getWatermark(PartitionId partition) {
        return Objects.requireNonNull(copies.get(partition));
    }

    private TopicDefinition getTopic(PartitionId partition) {
        return Objects.requireNonNull(reading.compactedTopics().get(partition.topic()));
    }

    private String describeDeletedKeys(PartitionId partition, List<Long> offsets) {
        boolean hasOwnRecords = TopicOwnership.load(notes)
                .listWrittenTopics()
                .contains(reading.toCopy(partition).topic());
        return "The copy of partition " + partition.partition() + " keeps " + Plurals.format(offsets.size(), "key")
                + " that the source lacks, at offsets "
                + MigrationBlocker.abbreviateList(
                        offsets.stream().map(String::valueOf).toList())
                + (hasOwnRecords
                        ? ". Clients have written to this copy, so these keys may be their own. Have the topic's owner check them"
                        : ". MirrorMaker has probably missed their tombstones. Delete these keys again in the source if their owner confirms that, and this objection ends by itself");
    }
}
