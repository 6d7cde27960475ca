package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.twoclusters.PartitionHistory.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Compares one {@link MirrorReading} with the history of each topic, to find recreated topics and gaps. MirrorMaker
 * knows topics only by name, so it resumes a recreated topic at the old one's offset.
 *
 * <p>These are not gaps: the removal of records that were copied, of transaction markers, and of records from before
 * the move that expire during the initial copy. Compaction does not move a partition's start.
 *
 * <p>No client has moved during the initial copy, so a gap from that time is cleared once every group has passed it in the source.
 */
final class MirrorDamageDetector {

    /** MirrorMaker records its offsets every two seconds, so a record that is gone may still turn out to be copied. */
    private static final Duration RECORDING_DELAY = Duration.ofSeconds(30);

    /** Each probe takes a round trip. The partitions beyond this number are probed in later readings. */
    private static final int MAX_MARKER_PROBES = 20;

    /** Kafka Streams itself deletes the records of these topics, as soon as it has processed them in the source. */
    private static final String PURGED_TOPIC_SUFFIX = "-repartition";

    private final MirrorReading reading;
    private final boolean isInitialCopy;
    private final Instant now;

    private int markerProbes;

    MirrorDamageDetector(MirrorReading reading, boolean isInitialCopy, Instant now) {
        this.reading = reading;
        this.isInitialCopy = isInitialCopy;
        this.now = now;
    }

    TopicHistory update(String topic, TopicHistory previous, List<Reading> readings) {
        if (previous.damage().isPresent()) {
            return previous.withMissing(false);
        }
        Optional<String> recreation = findRecreation(topic, previous, readings);
        if (recreation.isEmpty()) {
            return updatePartitions(topic, previous, readings);
        }
        boolean isUntouched = isInitialCopy && readings.stream().allMatch(partition -> partition.copied() == 0);
        return isUntouched ? updatePartitions(topic, begin(readings), readings) : previous.withDamage(recreation.get());
    }

    /** Begins the history of a topic that may have existed before mirroring began. */
    static TopicHistory begin(List<Reading> readings) {
        return new TopicHistory(
                TopicLogs.NO_ID,
                TopicLogs.NO_ID,
                false,
                readings.stream().map(PartitionHistory::begin).toList(),
                Optional.empty(),
                Optional.empty());
    }

    private Optional<String> findRecreation(String topic, TopicHistory previous, List<Reading> readings) {
        if (hasChanged(previous.sourceId(), reading.sourceId(topic))
                || (previous.missing() && previous.sourceId().equals(TopicLogs.NO_ID))) {
            return Optional.of("It was deleted and created again in the source. MirrorMaker may have skipped records of"
                    + " the new topic, and the copy keeps those of the old one");
        }
        if (hasChanged(previous.copyId(), reading.copyId(topic))) {
            return Optional.of("Its copy was deleted and created again, and MirrorMaker does not copy records twice");
        }
        boolean hasShrunk = readings.size() < previous.partitions().size()
                || IntStream.range(0, readings.size())
                        .anyMatch(index -> readings.get(index).log().end()
                                < Math.max(
                                        readings.get(index).copied(),
                                        historyOf(previous, index).end()));
        return hasShrunk
                ? Optional.of("Its offsets went back in the source, so it was recreated or truncated. MirrorMaker may"
                        + " have skipped records")
                : Optional.empty();
    }

    static boolean hasChanged(String firstId, String currentId) {
        return !firstId.equals(TopicLogs.NO_ID) && !currentId.equals(TopicLogs.NO_ID) && !firstId.equals(currentId);
    }

    private static PartitionHistory historyOf(TopicHistory topic, int partition) {
        return partition < topic.partitions().size() ? topic.partitions().get(partition) : PartitionHistory.NEW;
    }

    private TopicHistory updatePartitions(String topic, TopicHistory previous, List<Reading> readings) {
        List<PartitionHistory> partitions = new ArrayList<>();
        Optional<String> doubt = Optional.empty();
        for (int index = 0; index < readings.size(); index++) {
            PartitionId partition = new PartitionId(topic, index);
            PartitionHistory history = historyOf(previous, index);
            Reading offsets = readings.get(index);
            long missing = countMissingOffsets(partition, history, offsets);
            if (missing > 0 && isInitialCopy && isGapFinal(history, offsets)) {
                partitions.add(history.advance(offsets)
                        .withGapEnd(Optional.of(offsets.log().start())));
            } else if (missing > 0) {
                String gap = Plurals.format(missing, "offset") + " of partition " + index
                        + " left the source, by retention or DeleteRecords, before MirrorMaker copied them";
                if (isGapFinal(history, offsets)) {
                    return previous.withDamage(gap);
                }
                doubt = Optional.of(gap);
                partitions.add(history.suspectGap(offsets, now));
            } else {
                partitions.add(skipTrailingMarkers(partition, history, history.advance(offsets)));
            }
            PartitionHistory next = clearPassedGap(partition, partitions.get(index));
            partitions.set(index, next);
            if (next.gapEnd().isPresent()) {
                doubt = Optional.of("Records of partition " + index
                        + " left the source, by retention or DeleteRecords, before MirrorMaker copied them."
                        + " This passes when the topic has groups, and all have committed offset "
                        + next.gapEnd().get() + " in the source");
            }
            if (offsets.copied() > 0 && offsets.copyEnd() == 0 && !offsets.log().isEmpty()) {
                doubt = Optional.of("MirrorMaker has copied partition " + index + ", but its copy is missing or empty");
            }
        }
        return new TopicHistory(
                keepFirstId(previous.sourceId(), reading.sourceId(topic)),
                keepFirstId(previous.copyId(), reading.copyId(topic)),
                false,
                partitions,
                Optional.empty(),
                doubt);
    }

    private PartitionHistory clearPassedGap(PartitionId partition, PartitionHistory history) {
        return history.withGapEnd(history.gapEnd().filter(end -> !reading.haveAllGroupsReached(partition, end)));
    }

    private static String keepFirstId(String firstId, String currentId) {
        return firstId.equals(TopicLogs.NO_ID) ? currentId : firstId;
    }

    private boolean isGapFinal(PartitionHistory history, Reading offsets) {
        return offsets.copied() >= offsets.log().start()
                || history.gapSince()
                        .filter(since -> !now.isBefore(since.plus(RECORDING_DELAY)))
                        .isPresent();
    }

    /** Returns how many offsets have left the source without being copied; zero or less if none have. */
    private long countMissingOffsets(PartitionId partition, PartitionHistory history, Reading offsets) {
        long from = Math.max(history.accounted(), isInitialCopy ? history.firstEnd() : 0);
        long start = offsets.log().start();
        if (start <= from || partition.topic().endsWith(PURGED_TOPIC_SUFFIX)) {
            return 0;
        }
        if (offsets.copied() < start) {
            // Each transactional producer leaves one marker behind its last record, which MirrorMaker never records.
            long removed = start - Math.max(from, offsets.copied());
            return removed
                            > reading.source()
                                    .countTransactionalProducers(partition)
                                    .orElse(0)
                    ? removed
                    : 0;
        }
        // MirrorMaker has passed the removed offsets since the last reading. It skipped some if the copy grew by less.
        long shortfall = (offsets.copied() - from) - (offsets.copyEnd() - history.stable());
        return shortfall > 0 && (history.gapSince().isPresent() || hasRecordAtEveryOffset(partition))
                ? Math.min(shortfall, start - from)
                : 0;
    }

    private boolean hasRecordAtEveryOffset(PartitionId partition) {
        return !reading.isCompactedNow(partition.topic())
                && reading.source().countTransactionalProducers(partition).equals(OptionalInt.of(0));
    }

    /**
     * Accounts for the markers and aborted records at the end of an idle partition, while they can still be read. Their
     * removal would otherwise look like a gap, and a compacted partition would seem to lag throughout the initial copy.
     */
    private PartitionHistory skipTrailingMarkers(
            PartitionId partition, PartitionHistory previous, PartitionHistory next) {
        long remaining = next.end() - next.accounted();
        boolean isIdle = next.end() == previous.end() && next.accounted() == previous.accounted();
        return (!isInitialCopy
                                || (next.accounted() > 0
                                        && reading.compactedTopics().containsKey(partition.topic())))
                        && isIdle
                        && remaining > 0
                        && remaining <= DrainStatus.MAX_MARKER_OFFSETS
                        && markerProbes++ < MAX_MARKER_PROBES
                        && reading.source().hasNoRecordsBetween(partition, next.accounted(), next.end())
                ? next.advanceToEnd()
                : next;
    }
}
