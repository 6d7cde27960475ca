package io.convoy.engine.kafka.offsets;

import io.convoy.common.base.Digest;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * The run's note of the empty partitions in which a group had no offset at the rehearsal. Unless it commits there, it
 * continues at their start, although a record may arrive just after it has stopped.
 */
record EmptyPartitions(Map<String, List<Integer>> partitionsByTopic) {
    private static final NoteKey<EmptyPartitions> KEY = new NoteKey<>("kafka/empty-partitions", EmptyPartitions.class);

    static void save(RunNotes notes, String group, List<PartitionId> partitions) {
        if (!partitions.isEmpty()) {
            notes.put(
                    KEY.child(Digest.of(group)),
                    new EmptyPartitions(partitions.stream()
                            .collect(Collectors.groupingBy(
                                    PartitionId::topic,
                                    Collectors.mapping(PartitionId::partition, Collectors.toList())))));
        }
    }

    /** Returns the group's committed offsets, and the offset 0 for each noted partition without one. */
    static Map<PartitionId, OffsetAndMetadata> addTo(
            Map<PartitionId, OffsetAndMetadata> committed, RunNotes notes, String group) {
        Map<PartitionId, OffsetAndMetadata> offsets = new HashMap<>(committed);
        notes.find(KEY.child(Digest.of(group)))
                .map(EmptyPartitions::partitionsByTopic)
                .orElse(Map.of())
                .forEach((topic, partitions) -> partitions.forEach(
                        partition -> offsets.putIfAbsent(new PartitionId(topic, partition), new OffsetAndMetadata(0))));
        return offsets;
    }
}
