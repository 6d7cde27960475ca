package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * The run note from which a lag check estimates each partition's write rate. MirrorMaker and consumers commit only every
 * few seconds, so a busy partition exceeds any fixed number of records although its reader keeps up.
 *
 * <p>A check that needs the last record must not use this estimate.
 */
public record RecentWrites(TimedEnds older, TimedEnds newer) {

    private static final NoteKey<RecentWrites> KEY = new NoteKey<>("kafka/recent-writes", RecentWrites.class);

    static final Duration PERIOD = Duration.ofSeconds(10);

    /** The end offset of each partition at one poll. */
    public record TimedEnds(Instant at, Map<String, Long> ends) {}

    /** Returns all of a cluster's logs without their growth in the last {@link #PERIOD}. A step's first call removes nothing. */
    public static Map<PartitionId, LogSpan> excludeFrom(
            Map<PartitionId, LogSpan> logs, String datacenter, StepContext context) {
        TimedEnds earlier = observe(logs, datacenter, context).older();
        long elapsedMillis = Math.max(
                PERIOD.toMillis(), Duration.between(earlier.at(), context.now()).toMillis());
        Map<PartitionId, LogSpan> shortened = new TreeMap<>(logs);
        shortened.replaceAll((partition, log) -> {
            long growth = log.end() - earlier.ends().getOrDefault(partition.toString(), log.end());
            return log.limitTo(log.end() - growth * PERIOD.toMillis() / elapsedMillis);
        });
        return shortened;
    }

    private static RecentWrites observe(Map<PartitionId, LogSpan> logs, String datacenter, StepContext context) {
        NoteKey<RecentWrites> key = KEY.child(datacenter, context.step().value());
        RecentWrites stored = context.notes().find(key).orElse(null);
        if (stored != null && context.now().isBefore(stored.newer().at().plus(PERIOD))) {
            return stored;
        }

        Map<String, Long> ends = new TreeMap<>();
        logs.forEach((partition, log) -> ends.put(partition.toString(), log.end()));
        TimedEnds current = new TimedEnds(context.now(), ends);
        RecentWrites updated = new RecentWrites(stored == null ? current : stored.newer(), current);
        context.notes().put(key, updated);
        return updated;
    }
}
