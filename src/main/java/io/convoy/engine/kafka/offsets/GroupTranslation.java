package io.convoy.engine.kafka.offsets;

import io.convoy.common.base.Plurals;
import io.convoy.common.base.Texts;
import io.convoy.engine.kafka.model.LogBounds;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/** The translation of one group's committed offsets. */
final class GroupTranslation {

    private static final int MAX_LISTED_OFFSETS = 100;

    private final Map<LogPosition, String> metadataByPosition = new LinkedHashMap<>();
    private final Map<PartitionId, OffsetAndMetadata> offsets = new TreeMap<>();
    private final List<PartitionId> withoutCopy;
    private final List<PartitionId> waiting = new ArrayList<>();
    private final List<PartitionId> incomplete = new ArrayList<>();
    private final List<PartitionId> ambiguous = new ArrayList<>();
    private final List<PartitionId> interleaved = new ArrayList<>();
    private final List<PartitionId> empty = new ArrayList<>();
    private final List<PartitionId> restarted = new ArrayList<>();
    private int uncommitted;
    private long rereads;

    /** @param brokenCopies the source's topics in which a returning group's position says nothing about what it has read */
    GroupTranslation(
            Map<PartitionId, OffsetAndMetadata> committed,
            Set<String> topics,
            OffsetTranslator.Partitions partitions,
            Set<String> brokenCopies) {
        withoutCopy =
                partitions.withoutCopy().stream().filter(committed::containsKey).toList();
        for (MirroredPartition partition : partitions.mirrored()) {
            PartitionLog log = partition.from();
            OffsetAndMetadata offset = committed.get(log.id());
            if (topics.contains(log.id().topic())
                    && brokenCopies.contains(partition.original().id().topic())) {
                restart(partition.original());
            } else if (offset != null) {
                metadataByPosition.put(new LogPosition(partition, offset.offset()), offset.metadata());
            } else if (topics.contains(log.id().topic())) {
                addUncommitted(partition);
            }
        }
    }

    private void restart(PartitionLog original) {
        offsets.put(original.id(), new OffsetAndMetadata(original.bounds().start()));
        restarted.add(original.id());
        rereads += original.bounds().stable() - original.bounds().start();
    }

    /** Returns whether the partition's offset is only its oldest record, and no translation. */
    boolean restarts(PartitionId partition) {
        return restarted.contains(partition);
    }

    /**
     * librdkafka commits nothing for a partition from which it got no record. In an empty one, every value of {@code
     * auto.offset.reset} means the same offset.
     */
    private void addUncommitted(MirroredPartition partition) {
        LogBounds bounds = partition.from().bounds();
        if (bounds.start() == bounds.stable()) {
            metadataByPosition.put(new LogPosition(partition, bounds.start()), "");
            empty.add(partition.from().id());
        } else {
            uncommitted++;
        }
    }

    List<PartitionId> emptyPartitions() {
        return empty;
    }

    Set<LogPosition> positions() {
        return metadataByPosition.keySet();
    }

    /** Takes the results. The metadata is kept, since Kafka Streams stores its time there; the leader epoch is not. */
    void complete(Map<LogPosition, TranslatedOffset> results, Set<LogPosition> interleavedPositions) {
        metadataByPosition.forEach((position, metadata) -> {
            PartitionId partition = position.partition().to().id();
            TranslatedOffset result = results.get(position);
            if (result == null) {
                waiting.add(partition);
                return;
            }
            offsets.put(partition, new OffsetAndMetadata(result.offset(), metadata));
            rereads += result.rereads();
            if (result.rereads() > 0) {
                ambiguous.add(partition);
            }
            if (interleavedPositions.contains(position)) {
                interleaved.add(partition);
            }
            // A group at the start of the log keeps losing records to retention in either cluster.
            if (result.lacksRecords() && !isAtRetentionLimit(position)) {
                incomplete.add(partition);
            }
        });
    }

    private static boolean isAtRetentionLimit(LogPosition position) {
        return position.offset() > 0
                && position.offset() == position.partition().from().bounds().start();
    }

    Map<PartitionId, OffsetAndMetadata> offsets() {
        return offsets;
    }

    GroupMove toMove(String datacenter) {
        if (!withoutCopy.isEmpty()) {
            return GroupMove.refused(
                    datacenter + " has no copy of " + MigrationBlocker.abbreviateList(withoutCopy) + " yet");
        }
        if (!incomplete.isEmpty()) {
            return GroupMove.refused("would skip records that " + datacenter + " does not have, in "
                    + MigrationBlocker.abbreviateList(incomplete));
        }
        if (!interleaved.isEmpty()) {
            return GroupMove.refused("would skip records that producers wrote to " + datacenter
                    + " between the copies, in " + MigrationBlocker.abbreviateList(interleaved));
        }
        if (!waiting.isEmpty()) {
            return GroupMove.pending(
                    "waits for MirrorMaker or for an open transaction in " + MigrationBlocker.abbreviateList(waiting));
        }
        return new GroupMove(
                GroupMove.Status.MOVED,
                offsets.isEmpty() ? "has no offsets to move" : describe(),
                rereads,
                !offsets.isEmpty() && uncommitted > 0);
    }

    /** A group without members may resume from its own checkpoints, so its owner needs the offsets. */
    GroupMove toStandaloneMove(String datacenter) {
        GroupMove move = toMove(datacenter);
        if (move.status() != GroupMove.Status.MOVED || offsets.isEmpty()) {
            return move;
        }
        List<String> starts = offsets.entrySet().stream()
                .map(start -> start.getKey() + "=" + start.getValue().offset())
                .toList();
        return new GroupMove(
                move.status(),
                move.detail() + "; this holds only if it starts in " + datacenter + " at "
                        + Texts.abbreviateList(starts, MAX_LISTED_OFFSETS)
                        + ", which kafka-consumer-groups.sh --describe lists too",
                rereads,
                true);
    }

    private String describe() {
        List<String> reasons = new ArrayList<>();
        if (!ambiguous.isEmpty()) {
            reasons.add("compaction or retention has removed those around its offset in "
                    + MigrationBlocker.abbreviateList(ambiguous));
        }
        if (!restarted.isEmpty()) {
            reasons.add("it has read an incomplete copy of " + MigrationBlocker.abbreviateList(restarted));
        }
        return "continues in " + Plurals.format(offsets.size(), "partition")
                + (reasons.isEmpty()
                        ? " at exactly its next record"
                        : " and rereads at most " + Plurals.format(rereads, "record") + ", because "
                                + String.join(", and ", reasons))
                + (uncommitted == 0
                        ? ""
                        : "; auto.offset.reset applies to " + Plurals.format(uncommitted, "partition")
                                + " without a committed offset");
    }
}
