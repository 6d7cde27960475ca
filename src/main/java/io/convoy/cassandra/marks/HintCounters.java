package io.convoy.cassandra.marks;

import io.convoy.cassandra.link.JmxNode;
import io.convoy.cassandra.link.StorageService;
import io.convoy.execution.run.StepContext;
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

    /**
     * The time after which a written hint is certainly listed as pending. Cassandra flushes hints within ten seconds.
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
     * Records the nodes' current counts of written hints, and returns them with the time since which they have been
     * unchanged. The result is stored with the run, so that a later step that also needs stable counts does not have to
     * wait again.
     */
    public static HintCounters trackCounters(StepContext context, String datacenter, Map<String, Long> written) {
        String key = "hint-counters/" + datacenter;
        HintCounters counters = context.notes()
                .find(key, HintCounters.class)
                .filter(stored -> stored.written.equals(written))
                .orElseGet(() -> new HintCounters(written, context.now()));
        context.notes().put(key, counters);
        return counters;
    }

    /**
     * Returns whether every hint that the nodes have written has had time to be flushed, so that it appears in {@code
     * system_views.pending_hints} unless it was delivered.
     */
    public boolean areAllListed(Instant now) {
        return written.values().stream().allMatch(count -> count == 0) || !now.isBefore(since.plus(LISTING_DELAY));
    }
}
