package io.convoy.kafka.twoclusters;

import io.convoy.kafka.client.LogReader;
import io.convoy.kafka.model.LogSpan;
import io.convoy.kafka.model.PartitionId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Compares the offsets that MirrorMaker has recorded with the ends of the source's partitions. */
public final class MirrorBacklog {

    private MirrorBacklog() {}

    /**
     * Returns the number of uncopied offsets in each partition that is more than {@code tolerance} behind.
     *
     * @param copiedOffsets returns the offset up to which MirrorMaker has copied a partition
     */
    public static Map<PartitionId, Long> find(
            Map<PartitionId, LogSpan> logs,
            Function<PartitionId, Optional<Long>> copied,
            LogReader source,
            long tolerance) {
        Map<PartitionId, Long> left = new TreeMap<>();
        logs.forEach((partition, log) -> {
            long from = Math.max(log.start(), copied.apply(partition).orElse(0L));
            // MirrorMaker does not copy the transaction markers at the end, and never records their offsets.
            if (log.behind(from) > tolerance
                    && (log.behind(from) > Drain.MARKS_AT_MOST || !source.isReadTo(partition, from, log.end()))) {
                left.put(partition, log.behind(from));
            }
        });
        return left;
    }
}
