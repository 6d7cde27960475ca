package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.NoteKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The run note with the offsets that a group of a drain-out had in one cluster when it was last seen idle there.
 *
 * @param since when the offsets were last seen to change, or were renewed
 */
record RestingOffsets(String group, Instant since, List<RestingOffset> offsets) {

    static final NoteKey<RestingOffsets> KEY = new NoteKey<>("kafka/resting-offsets", RestingOffsets.class);

    record RestingOffset(String topic, String topicId, int partition, long offset) {}

    static RestingOffsets of(
            String group, Instant since, Map<PartitionId, Long> offsets, Map<String, String> topicIds) {
        List<RestingOffset> resting = new ArrayList<>();
        offsets.forEach((id, offset) -> resting.add(new RestingOffset(
                id.topic(), topicIds.getOrDefault(id.topic(), TopicLogs.NO_ID), id.partition(), offset)));
        return new RestingOffsets(group, since, resting);
    }

    /** Returns the offsets in the partitions that still exist. A recreated topic is read from its beginning. */
    Map<PartitionId, Long> fitTo(Map<PartitionId, LogSpan> logs, Map<String, String> topicIds) {
        Map<PartitionId, Long> fitted = new TreeMap<>();
        for (RestingOffset resting : offsets) {
            PartitionId partition = new PartitionId(resting.topic(), resting.partition());
            LogSpan log = logs.get(partition);
            if (log != null) {
                boolean isSameLog =
                        resting.topicId().equals(topicIds.get(resting.topic())) && resting.offset() <= log.end();
                fitted.put(partition, isSameLog ? resting.offset() : log.start());
            }
        }
        return fitted;
    }
}
