package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The run note with end offsets that a cluster had shortly before. MirrorMaker keeps up if it has passed them. It would never be seen at the
 * present end of a busy partition, because it commits only every few seconds. A check that needs the last record must not use this note.
 *
 * @param older the offsets to pass; at a step's first poll and after a gap, those of that poll
 * @param newer the offsets that replace them after {@link #PERIOD}
 */
public record NotedEnds(TimedEnds older, TimedEnds newer) {

    private static final NoteKey<NotedEnds> KEY = new NoteKey<>("kafka/recent-writes", NotedEnds.class);

    /** It outlasts the restart of MirrorMaker's tasks for a new topic. */
    private static final Duration PERIOD = Duration.ofSeconds(30);

    /** An open gate is polled only once a minute. */
    private static final Duration MAX_GAP = Duration.ofMinutes(3);

    /** The end offset of each partition at one poll. */
    public record TimedEnds(Instant at, Map<String, Long> ends) {}

    static NotedEnds observe(MirrorReading reading, String source, StepContext context) {
        return observe(reading.logs(), reading.source()::readStableOffsets, source, context);
    }

    /** Returns the step's note, and renews it from all of the cluster's logs if that is due. */
    public static NotedEnds observe(
            Map<PartitionId, LogSpan> logs,
            Supplier<Map<PartitionId, Long>> stableOffsets,
            String datacenter,
            StepContext context) {
        NoteKey<NotedEnds> key = KEY.child(datacenter, context.step().value());
        Optional<NotedEnds> stored = context.notes().find(key).filter(note -> context.now()
                .isBefore(note.newer().at().plus(MAX_GAP)));
        if (stored.isPresent()
                && context.now().isBefore(stored.get().newer().at().plus(PERIOD))) {
            return stored.get();
        }
        TimedEnds current = new TimedEnds(context.now(), selectEnds(logs, stableOffsets.get()));
        NotedEnds updated = new NotedEnds(stored.map(NotedEnds::newer).orElse(current), current);
        context.notes().put(key, updated);
        return updated;
    }

    /** An open transaction cannot be copied, and a stream processor always has one. It counts only if it holds back very many records. */
    private static Map<String, Long> selectEnds(Map<PartitionId, LogSpan> logs, Map<PartitionId, Long> stableOffsets) {
        Map<String, Long> ends = new TreeMap<>();
        logs.forEach((partition, log) -> {
            long stable = Math.min(log.end(), stableOffsets.getOrDefault(partition, log.end()));
            ends.put(partition.toString(), log.end() - stable > DrainStatus.MAX_MARKER_OFFSETS ? log.end() : stable);
        });
        return ends;
    }

    /** Returns the logs up to the noted offsets. */
    public Map<PartitionId, LogSpan> limit(Map<PartitionId, LogSpan> logs) {
        Map<PartitionId, LogSpan> limited = new TreeMap<>(logs);
        limited.replaceAll((partition, log) -> log.limitTo(older.ends()
                .getOrDefault(partition.toString(), newer.ends().getOrDefault(partition.toString(), log.end()))));
        return limited;
    }

    /** Returns whether a reader that keeps up has had the time to pass the offsets. */
    public boolean areDue() {
        return older.at().isBefore(newer.at());
    }
}
