package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.LogReader;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Compares the offsets that MirrorMaker has recorded with the ends of the source's partitions. */
public final class MirrorBacklog {

    private MirrorBacklog() {}

    /**
     * Returns the number of uncopied offsets in each partition that is behind.
     *
     * <p>An offset beyond a log's end counts as copied, because callers pass ends that they have noted earlier. It can also
     * be the offset of a deleted topic. {@link MirrorHistory} detects that by the topic's id, for the gates and the deletion guard.
     *
     * @param copiedOffsets returns the offset up to which MirrorMaker has copied a partition
     */
    public static Map<PartitionId, Long> findBacklog(
            Map<PartitionId, LogSpan> logs, Function<PartitionId, Optional<Long>> copiedOffsets, LogReader source) {
        Map<PartitionId, Long> backlog = new TreeMap<>();
        Map<PartitionId, LogSpan> shortTails = new TreeMap<>();
        logs.forEach((partition, log) -> {
            long fromOffset =
                    Math.max(log.start(), copiedOffsets.apply(partition).orElse(0L));
            long lag = log.lagFrom(fromOffset);
            if (lag > 0) {
                backlog.put(partition, lag);
                if (lag <= DrainStatus.MAX_MARKER_OFFSETS) {
                    shortTails.put(partition, new LogSpan(fromOffset, log.end()));
                }
            }
        });
        // MirrorMaker does not copy the transaction markers at the end of a partition, and never records their offsets.
        backlog.keySet().removeAll(source.selectWithoutRecords(shortTails));
        return backlog;
    }
}
