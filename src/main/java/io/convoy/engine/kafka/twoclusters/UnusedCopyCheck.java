package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.kafka.connection.OwnedTopics;
import io.convoy.engine.kafka.connection.TopicDeleter;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.LogBounds;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.engine.kafka.offsets.OwnRecordScanner;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;

/** Decides whether a faulty copy may be deleted: the source must own the topic and all its readers, and the copy must hold only copies. */
record UnusedCopyCheck(MirrorRoute route, MirrorReading reading, StepContext context) {

    boolean isUnused(String topic, RepeatedCopies.Cause cause) {
        String copy = route.prefix() + topic;
        return isOwnedBySource(topic, copy, cause) && !hasGroups(copy) && !hasOwnRecords(topic, copy);
    }

    /** Returns false, and deletes nothing, if the copy may be in use. */
    boolean deleteIfUnused(String topic, RepeatedCopies.Cause cause, TopicDeleter deleter) {
        if (!isUnused(topic, cause)) {
            return false;
        }
        TopicDescription copy = new TopicDescription(
                route.prefix() + topic, false, List.of(), Set.of(), Uuid.fromString(reading.copyId(topic)));
        return DeletionProof.issue(new Deletable.Topics(route.destination())::equals, proof -> {
            deleter.deleteById(List.of(copy), proof);
            return true;
        });
    }

    /** Only a complete record shows that the topic was never released. */
    private boolean isOwnedBySource(String topic, String copy, RepeatedCopies.Cause cause) {
        RunNotes notes = context.notes();
        return notes.isComplete()
                && !isKeptByWaiver(topic)
                && !OwnedTopics.load(notes).borrowed().contains(copy)
                && !TopicOwnership.mayClientsUseCopy(topic, notes)
                // The keys that the source lacks could be those of an undeclared writer that has moved.
                && (cause == RepeatedCopies.Cause.RECREATED
                        || !TopicOwnership.load(notes).hasReleasedApplications()
                        || WithheldGrants.load(notes).covers(copy));
    }

    /** A waiver lets clients use the faulty copy as it is, but not what a restarted worker has put in its place. */
    private boolean isKeptByWaiver(String topic) {
        boolean isReplaced = Optional.ofNullable(RepeatedCopies.load(context.notes())
                        .select(RepeatedCopies.Stage.REPLACING)
                        .get(topic))
                .filter(copy -> !copy.faultyCopyId().equals(reading.copyId(topic)))
                .isPresent();
        return StepObjections.isWaived(context, IncompleteCopies.REPETITION.name())
                || (!isReplaced
                        && (StepObjections.isWaived(context, "topic:" + topic)
                                || StepObjections.isWaived(context, "proof:" + IncompleteCopies.PROOF)));
    }

    private boolean hasGroups(String copy) {
        return reading.destination().readGroups().stream()
                .filter(group -> group.topics().contains(copy))
                .anyMatch(group -> group.hasMembers() || !TopicOwnership.hasGoneBack(group.name(), context.notes()));
    }

    /** MirrorMaker ends each batch with a marker, so a record at the last stable offset is a client's. */
    private boolean hasOwnRecords(String topic, String copy) {
        TopicLogs destination = reading.destination();
        Map<PartitionId, LogSpan> lastOffsets = new TreeMap<>();
        Map<PartitionId, LogBounds> logs = destination.openRecords().readBounds(Set.of(copy));
        logs.forEach((partition, log) -> {
            if (log.stable() > log.start()) {
                lastOffsets.put(partition, new LogSpan(log.stable() - 1, log.stable()));
            }
        });
        return logs.isEmpty()
                || new OwnRecordScanner(route, reading.source(), destination, context.notes())
                        .refresh(topic::equals)
                        .listWrittenTopics()
                        .contains(copy)
                || !destination
                        .listPartitionsWithKnownClients(logs.keySet(), route.source())
                        .isEmpty()
                || !destination.selectWithoutRecords(lastOffsets).containsAll(lastOffsets.keySet());
    }
}
