package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.RecordLogs;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.LogBounds;
import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.RecordDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds the keys that have a value in the copy of a compacted partition, but no record at all in the source. */
final class KeyComparison {

    /** Limits one partition, whose keys are held in memory, and roughly the work of one poll. */
    static final int MAX_RECORDS = 250_000;

    private static final int MAX_PARTITIONS = 50;

    private final MirrorReading reading;
    private long recordsRead;
    private int partitionsRead;

    KeyComparison(MirrorReading reading) {
        this.reading = reading;
    }

    boolean hasCapacity() {
        return recordsRead < MAX_RECORDS && partitionsRead < MAX_PARTITIONS;
    }

    /**
     * Returns the offsets in the copy of the deleted keys' values; empty if the partition is too large.
     *
     * @param expiredBefore the timestamp before which retention may have removed a record from the source
     */
    Optional<List<Long>> findDeletedKeys(PartitionId partition, long expiredBefore) {
        partitionsRead++;
        // The copy comes first, so that the source has had every key that was copied.
        return readAll(reading.destination(), reading.toCopy(partition))
                .flatMap(copies -> readAll(reading.source(), partition).map(originals -> {
                    Map<Long, RecordDigest> latestByKey = new HashMap<>();
                    copies.forEach(copy -> latestByKey.put(copy.key(), copy));
                    originals.forEach(original -> latestByKey.remove(original.key()));
                    return latestByKey.values().stream()
                            .filter(copy -> !copy.isTombstone() && copy.timestamp() >= expiredBefore)
                            .map(RecordDigest::offset)
                            .sorted()
                            .toList();
                }));
    }

    private Optional<List<RecordDigest>> readAll(TopicLogs cluster, PartitionId partition) {
        try (RecordLogs logs = cluster.openRecords()) {
            LogBounds bounds = logs.readBounds(Set.of(partition.topic())).get(partition);
            if (bounds == null) {
                throw new UnreachableKafkaException("Partition " + partition + " disappeared while Convoy read it");
            }
            LogRange range = new LogRange(partition, bounds.start(), bounds.stable(), MAX_RECORDS + 1);
            List<RecordDigest> records =
                    Objects.requireNonNull(logs.readRecords(List.of(range)).get(range));
            recordsRead += records.size();
            return records.size() > MAX_RECORDS ? Optional.empty() : Optional.of(records);
        }
    }
}
