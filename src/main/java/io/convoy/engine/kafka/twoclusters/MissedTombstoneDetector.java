package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds copies that keep deleted keys. Compaction removes a tombstone after {@code delete.retention.ms}, and the offsets show no trace of it.
 * The keys of a partition are therefore compared if its copy may have been behind for that long, and only then.
 */
final class MissedTombstoneDetector {

    private static final NoteKey<Watermarks> KEY = new NoteKey<>("kafka/tombstone-watermarks", Watermarks.class);

    /** A shorter retention would have a healthy copy compared at every reading. */
    private static final Duration MIN_LAG = Duration.ofMinutes(5);

    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration LARGE_RECHECK_INTERVAL = Duration.ofDays(1);

    private final MirrorReading reading;
    private final KeyComparison comparison;
    private final boolean isInitialCopy;
    private final Instant now;

    record Watermarks(Instant at, Map<String, CopyWatermark> partitions) {}

    MissedTombstoneDetector(MirrorReading reading, boolean isInitialCopy, Instant now) {
        this.reading = reading;
        this.comparison = new KeyComparison(reading);
        this.isInitialCopy = isInitialCopy;
        this.now = now;
    }

    /** Updates the run's watermarks, and returns the first problem of each topic. */
    Map<String, String> findProblems(Map<String, TopicHistory> histories, RunNotes notes) {
        Watermarks previous = notes.find(KEY).orElseGet(() -> new Watermarks(now, Map.of()));
        Map<String, CopyWatermark> watermarks = new TreeMap<>(previous.partitions());
        Map<String, String> problems = new TreeMap<>();
        for (TopicDefinition topic : reading.compactedTopics().values()) {
            List<PartitionHistory> partitions =
                    histories.getOrDefault(topic.name(), TopicHistory.NEW).partitions();
            for (int index = 0; index < partitions.size(); index++) {
                PartitionId partition = new PartitionId(topic.name(), index);
                CopyWatermark watermark = update(
                        topic,
                        partition,
                        partitions.get(index),
                        watermarks.getOrDefault(partition.toString(), CopyWatermark.caughtUp(previous.at(), 0)));
                watermarks.put(partition.toString(), watermark);
                watermark.mismatch().ifPresent(mismatch -> problems.putIfAbsent(topic.name(), mismatch.detail()));
            }
        }
        notes.put(KEY, new Watermarks(now, watermarks));
        return isInitialCopy ? Map.of() : problems;
    }

    private CopyWatermark update(
            TopicDefinition topic, PartitionId partition, PartitionHistory history, CopyWatermark watermark) {
        if (reading.findCopyEnd(partition) == 0) {
            // An empty copy has no value that a tombstone would have to delete.
            return CopyWatermark.caughtUp(now, 0);
        }
        Duration lag = Duration.between(watermark.copiedUntil(), now);
        boolean isOverdue = !watermark.isIdleAt(history.end())
                && lag.compareTo(MIN_LAG) > 0
                && lag.compareTo(topic.tombstoneRetention()) > 0;
        if (!isOverdue && watermark.mismatch().isEmpty()) {
            return watermark.advance(history, now);
        }
        if (watermark
                .mismatch()
                .filter(mismatch -> now.isBefore(mismatch.recheckAt()))
                .isPresent()) {
            return watermark;
        }
        String cause = "The copy of partition " + partition.partition()
                + " may have lagged for longer than delete.retention.ms";
        // The lag is remembered, because a retention that is raised later brings no tombstone back.
        if (isInitialCopy || !comparison.hasCapacity()) {
            return watermark.mismatch().isPresent()
                    ? watermark
                    : watermark.withMismatch(cause + ". Wait until Convoy has compared its keys", now);
        }
        return comparison
                .findDeletedKeys(
                        partition,
                        topic.findRetention()
                                .map(retention -> now.toEpochMilli() - retention.toMillis())
                                .orElse(Long.MIN_VALUE))
                .map(offsets -> offsets.isEmpty()
                        ? watermark.advance(history, now)
                        : watermark.withMismatch(describeDeletedKeys(partition, offsets), now.plus(RECHECK_INTERVAL)))
                .orElseGet(() -> watermark.withMismatch(
                        cause + ", so it may keep deleted keys. It has over " + KeyComparison.MAX_RECORDS
                                + " records: have its owner compare the keys in both clusters",
                        now.plus(LARGE_RECHECK_INTERVAL)));
    }

    private static String describeDeletedKeys(PartitionId partition, List<Long> offsets) {
        return "The copy of partition " + partition.partition() + " keeps " + Plurals.format(offsets.size(), "key")
                + " that the source lacks, at offsets "
                + MigrationBlocker.abbreviateList(
                        offsets.stream().map(String::valueOf).toList())
                + ". MirrorMaker has probably missed their tombstones. Delete these keys again in the source if their owner confirms that, and this objection ends by itself";
    }
}
