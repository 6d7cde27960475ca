package io.convoy.cassandra.marks;

import io.convoy.cassandra.link.JmxNode;
import io.convoy.cassandra.link.StorageService;
import io.convoy.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import javax.management.ObjectName;

/**
 * The number of hints that each node of a datacenter has written since it started. A node lists a new hint only after
 * flushing it, so an empty list of pending hints is proof only if these counters have been unchanged for a while.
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
     * Returns the counters with the time since which they have been unchanged. They are stored in the run notes, so
     * that a later step need not wait again.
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

    /** Returns whether every written hint has had enough time to be listed as pending. */
    public boolean areAllListed(Instant now) {
        return written.values().stream().allMatch(count -> count == 0) || !now.isBefore(since.plus(LISTING_DELAY));
    }
}
