package io.convoy.cassandra.marks;

import io.convoy.cassandra.link.JmxNode;
import io.convoy.cassandra.link.StorageService;
import io.convoy.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import javax.management.ObjectName;

/**
 * How many hints each node of a datacenter has written since it started. A node lists a new hint only after flushing it, so an empty
 * list is proof only when these counters have stood still for a while.
 *
 * @param written by the node's address
 * @param since when these values were first read
 */
public record HintCounters(Map<String, Long> written, Instant since) {

    /** A hint reaches the disk, and the list, within ten seconds. */
    public static final Duration UNTIL_LISTED = Duration.ofSeconds(15);

    private static final ObjectName TOTAL_HINTS =
            StorageService.bean("org.apache.cassandra.metrics:type=Storage,name=TotalHints");

    public HintCounters {
        written = Map.copyOf(written);
    }

    public static long read(JmxNode node) {
        return ((Number) node.ask(beans -> beans.getAttribute(TOTAL_HINTS, "Count"))).longValue();
    }

    /** Keeps the values in the run's notes, so that a later step need not wait again. */
    public static HintCounters track(StepContext context, String datacenter, Map<String, Long> written) {
        String key = "hint-counters/" + datacenter;
        HintCounters counters = context.notes()
                .find(key, HintCounters.class)
                .filter(known -> known.written.equals(written))
                .orElseGet(() -> new HintCounters(written, context.now()));
        context.notes().keep(key, counters);
        return counters;
    }

    /** Tells whether every hint that was written has had the time to be listed. */
    public boolean areAllListed(Instant now) {
        return written.values().stream().allMatch(count -> count == 0) || !now.isBefore(since.plus(UNTIL_LISTED));
    }
}
