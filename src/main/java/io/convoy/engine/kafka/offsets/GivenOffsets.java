package io.convoy.engine.kafka.offsets;

import io.convoy.common.base.Digest;
import io.convoy.engine.kafka.connection.GroupOffsetAdmin;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/** The run note with the offsets that a moved group has got or left in the destination. Each renewal updates it. */
record GivenOffsets(String group, List<GivenOffset> offsets) {

    private static final NoteKey<GivenOffsets> KEY = new NoteKey<>("kafka/given-offsets", GivenOffsets.class);

    record GivenOffset(String topic, int partition, long offset, String metadata) {}

    static void save(RunNotes notes, String group, Map<PartitionId, OffsetAndMetadata> offsets) {
        notes.put(KEY.child(Digest.of(group)), of(group, offsets));
    }

    static boolean areStored(RunNotes notes, String group, Map<PartitionId, OffsetAndMetadata> offsets) {
        return notes.find(KEY.child(Digest.of(group))).equals(Optional.of(of(group, offsets)));
    }

    private static GivenOffsets of(String group, Map<PartitionId, OffsetAndMetadata> offsets) {
        List<GivenOffset> given = new ArrayList<>();
        new TreeMap<>(offsets)
                .forEach((id, offset) ->
                        given.add(new GivenOffset(id.topic(), id.partition(), offset.offset(), offset.metadata())));
        return new GivenOffsets(group, given);
    }

    static List<GivenOffsets> listIn(RunNotes notes) {
        return notes.findAll(KEY);
    }

    void removeFrom(RunNotes notes) {
        notes.remove(KEY.child(Digest.of(group)));
    }

    /** Selects the offsets that the group has lost. There are none if it runs or has committed others, nor in a log that is gone or shorter. */
    Map<PartitionId, OffsetAndMetadata> selectExpired(GroupOffsetAdmin.Group current, Map<PartitionId, LogSpan> logs) {
        Map<PartitionId, OffsetAndMetadata> expired = new TreeMap<>();
        offsets.forEach(given -> expired.put(
                new PartitionId(given.topic(), given.partition()),
                new OffsetAndMetadata(given.offset(), given.metadata())));
        if (current.isActive() || MovedGroup.hasCommittedSince(MovedGroup.digest(expired), current)) {
            return Map.of();
        }
        expired.keySet().removeAll(current.offsets().keySet());
        expired.entrySet()
                .removeIf(given -> !logs.containsKey(given.getKey())
                        || given.getValue().offset() > logs.get(given.getKey()).end());
        return expired;
    }
}
