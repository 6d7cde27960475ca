package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.LogBounds;
import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.RecordDigest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Reads records from many partitions of one cluster at once. A failed or incomplete read throws an exception. */
public interface RecordLogs {
    /** Reads the bounds of all partitions of these topics. Topics that do not exist are left out. */
    Map<PartitionId, LogBounds> readBounds(Set<String> topics);

    /** Reads ranges that lie within their partitions' bounds. */
    Map<LogRange, List<RecordDigest>> readRecords(Collection<LogRange> ranges);

    /**
     * Reads the offset syncs of the named source's MirrorMaker in pages, the newest page first, for as long as the
     * handler returns true.
     */
    void scanOffsetSyncs(String source, Predicate<List<OffsetSync>> pageHandler);
}
