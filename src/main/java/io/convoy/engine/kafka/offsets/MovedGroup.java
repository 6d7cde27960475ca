package io.convoy.engine.kafka.offsets;

import io.convoy.common.base.Digest;
import io.convoy.engine.kafka.connection.GroupOffsetAdmin;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * The run's note of a group's latest move. It keeps a repeated move from rewinding a group that has continued.
 *
 * @param left a digest of the offsets, by topic, in the cluster that the group left
 * @param given the same for the cluster that it joined, just after the move
 * @param usesOffsetReset the stored name of {@link GroupMove#mayStartElsewhere}; empty in notes of earlier releases
 */
record MovedGroup(
        boolean forward,
        Map<String, String> left,
        Map<String, String> given,
        Instant at,
        String detail,
        long rereads,
        Optional<Boolean> usesOffsetReset) {
    private static final NoteKey<MovedGroup> KEY = new NoteKey<>("kafka/moved-group", MovedGroup.class);

    static Optional<MovedGroup> find(RunNotes notes, String group) {
        return notes.find(toKey(group));
    }

    /** Returns the note of a move back that changes no offset. */
    MovedGroup reverse(String newDetail) {
        return new MovedGroup(!forward, /* left= */ given, /* given= */ left, at, newDetail, 0, Optional.of(false));
    }

    /** An earlier release's note may have a caveat only in its detail, so that is always shown. */
    GroupMove toMove() {
        return new GroupMove(GroupMove.Status.MOVED, detail, rereads, usesOffsetReset.orElse(true));
    }

    void saveTo(RunNotes notes, String group) {
        notes.put(toKey(group), this);
    }

    /** A group's name may be of any length and contain any character. */
    private static NoteKey<MovedGroup> toKey(String group) {
        return KEY.child(Digest.of(group));
    }

    static Map<String, String> digest(Map<PartitionId, OffsetAndMetadata> offsets) {
        Map<String, String> digests = new TreeMap<>();
        new TreeMap<>(offsets)
                .forEach((id, offset) ->
                        digests.merge(id.topic(), id.partition() + "=" + offset.offset() + " ", String::concat));
        digests.replaceAll((topic, text) -> Digest.of(text).brief());
        return digests;
    }

    /** Returns whether the group has committed other offsets than these. Offsets that have expired do not count. */
    static boolean hasCommittedSince(Map<String, String> digests, GroupOffsetAdmin.Group group) {
        return hasCommittedSince(digests, group.offsets());
    }

    static boolean hasCommittedSince(Map<String, String> digests, Map<PartitionId, OffsetAndMetadata> offsets) {
        return !digests.entrySet().containsAll(digest(offsets).entrySet());
    }
}
