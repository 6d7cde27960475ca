package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.connection.JmxNode;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import javax.management.ObjectName;

/**
 * The number of hints that each node of a datacenter has written since it started. A node lists a new hint as pending
 * only after flushing it. An empty list therefore shows that all hints were delivered only if these counters have been
 * unchanged for a while.
 *
 * @param written the counters by node address
 * @param since when these values were first read
 */
public record HintCounters(Map<String, Long> written, Instant since) {

    private static final NoteKey<HintCounters> KEY = new NoteKey<>("hint-counters", HintCounters.class);

    /**
     * The time after which a hint that a node has written is certain to appear in its list of pending hints. Cassandra
     * flushes hints within ten seconds.
     */
    public static final Duration LISTING_DELAY = Duration.ofSeconds(15);

    private static final ObjectName TOTAL_HINTS =
            StorageService.toObjectName("org.apache.cassandra.metrics:type=Storage,name=TotalHints");

    public HintCounters {
        written = Map.copyOf(written);
    }

    public static long readTotalHints(JmxNode node) {
        return ((Number) node.call(beans -> beans.getAttribute(TOTAL_HINTS, "Count"))).longValue();
    }

    /**
     * Records how many hints each node has written, and returns these counts with the time since which they have not
     * changed. The result is stored with the run, so a later step that also waits for unchanged counts can include the
     * time that has already passed.
     */
    public static HintCounters trackCounters(StepContext context, String datacenter, Map<String, Long> written) {
        NoteKey<HintCounters> key = KEY.child(datacenter);
        HintCounters counters = context.notes()
                .find(key)
                .filter(stored -> stored.written.equals(written))
                .orElseGet(() -> new HintCounters(written, context.now()));
        context.notes().put(key, counters);
        return counters;
    }

    /**
     * Returns whether the nodes have had time to flush all hints that they have written. Only then does {@code
     * system_views.pending_hints} list every undelivered hint.
     */
    public boolean areAllListed(Instant now) {
        return written.values().stream().allMatch(count -> count == 0) || !now.isBefore(since.plus(LISTING_DELAY));
    }
}
