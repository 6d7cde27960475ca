package io.convoy.engine.kafka.offsets;

import static java.util.Objects.requireNonNull;

import io.convoy.engine.kafka.connection.OffsetSync;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.store.JsonNotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/** A partition and its copy in memory, with the true correspondence of their offsets. */
final class MirroredLogs {
    private static final MirrorRoute ROUTE = new MirrorRoute("old", "new", "");
    private static final Set<String> TOPICS = Set.of(InMemoryLog.PARTITION.topic());

    final InMemoryLog source = new InMemoryLog();
    final InMemoryLog copy = new InMemoryLog();
    final TreeMap<Long, Long> copyOffsets = new TreeMap<>();
    final TreeMap<Long, Long> sourceOffsets = new TreeMap<>();

    /** Creates logs with markers and aborted records on both sides, and with few, many or no syncs and identical records. */
    static MirroredLogs generate(Random random) {
        MirroredLogs logs = new MirroredLogs();
        int recordsPerMillisecond = pick(random, 1, 5, 100, 10_000);
        int jitter = pick(random, 1, 1, 50);
        int keys = pick(random, 1, 3, 200);
        int values = pick(random, 1, 2, 100_000);
        int syncInterval = pick(random, 5, 100, 1_000_000);
        int markerInterval = pick(random, 1, 20, 1_000_000);
        int brokerTimeFrom = pick(random, 0, 100, 1_000, 1_000, 1_000);
        for (int index = 0, count = pick(random, 1, 10, 400); index < count; index++) {
            logs.copy.hasBrokerTime = index >= brokerTimeFrom;
            logs.append(
                    index / recordsPerMillisecond + random.nextInt(jitter),
                    random.nextInt(keys),
                    random.nextInt(values));
            if (random.nextInt(syncInterval) == 0) {
                logs.sync();
            }
            logs.source.end += random.nextInt(markerInterval) == 0 ? pick(random, 1, 1, 1, 1, 150) : 0;
            logs.copy.end += random.nextInt(30) == 0 ? pick(random, 1, 1, 1, 500) : 0;
        }
        logs.copy.end++;
        return logs;
    }

    private static int pick(Random random, int... choices) {
        return choices[random.nextInt(choices.length)];
    }

    void append(long timestamp, long key, long value) {
        long sourceOffset = source.append(timestamp, key, value);
        long copyOffset = copy.append(timestamp, key, value);
        copyOffsets.put(sourceOffset, copyOffset);
        sourceOffsets.put(copyOffset, sourceOffset);
        copy.copied = source.end;
    }

    void sync() {
        copy.syncs.add(new OffsetSync(InMemoryLog.PARTITION, copyOffsets.lastKey(), sourceOffsets.lastKey()));
    }

    Optional<TranslatedOffset> translate(long offset, boolean isForward) {
        OffsetTranslator translator = new OffsetTranslator(ROUTE, source.asTopicLogs(), copy.asTopicLogs(), isForward);
        LogPosition position =
                new LogPosition(translator.readPartitions(TOPICS).mirrored().get(0), offset);
        return Optional.ofNullable(translator.translate(List.of(position)).get(position));
    }

    ContentSampler.Result sample(boolean isForward) {
        ContentSampler sampler = new ContentSampler(ROUTE, source.asTopicLogs(), copy.asTopicLogs());
        return requireNonNull(sampler.compare(TOPICS, isForward).get(InMemoryLog.PARTITION.topic()));
    }

    Set<String> listTopicsWithOwnRecords() {
        return new ContentSampler(ROUTE, source.asTopicLogs(), copy.asTopicLogs())
                .listTopicsWithOwnRecords(JsonNotes.empty());
    }

    GroupMove moveGroup(Map<PartitionId, OffsetAndMetadata> committed) {
        OffsetTranslator translator = new OffsetTranslator(ROUTE, source.asTopicLogs(), copy.asTopicLogs(), true);
        GroupTranslation group = new GroupTranslation(committed, TOPICS, translator.readPartitions(TOPICS), Set.of());
        Map<LogPosition, TranslatedOffset> results = translator.translate(group.positions());
        group.complete(results, translator.findInterleaved(results));
        return group.toMove("new");
    }
}
