package io.convoy.engine.cassandra.connection;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Estimates for which nodes a node before Cassandra 4.1 holds hints. Such a node does not list them, so the estimate
 * follows its counters from one reading to the next.
 *
 * <p>No hints are pending if the node has delivered exactly as many as it has written and is not delivering. Otherwise
 * hints count as pending until the counters have stood still for a whole delivery cycle. Any hint that is left by then
 * cannot be delivered: it has expired, its target is down, or delivery is paused. Such hints remain visible as the
 * difference between the counters, which makes Convoy compare the datacenters again before it removes replicas.
 */
final class HintActivity {
    /** The longest time from writing a hint to delivering it: 10 s each to flush it, close its file and send it. */
    static final Duration DELIVERY_CYCLE = Duration.ofSeconds(35);

    /** Stands for the targets of hints that the node wrote before its last restart. */
    static final String UNKNOWN_TARGET = "other nodes";

    private final Map<String, Long> lastWrittenAtByTarget = new HashMap<>();
    private @Nullable Counters previous;
    private long lastDeliveryAtNanos;

    /**
     * One reading of a node's hint counters since its start.
     *
     * @param attempts the hints that the node has sent, successfully or not
     */
    record Counters(
            long written, Map<String, Long> writtenByTarget, long delivered, long attempts, boolean isDelivering) {
        static Counters read(JmxNode jmx) {
            long delivered = NodeMetrics.readSum(jmx, "type=HintsService,name=HintsSucceeded", "Count");
            return new Counters(
                    NodeMetrics.readSum(jmx, "type=Storage,name=TotalHints", "Count"),
                    NodeMetrics.readWrittenHints(jmx),
                    delivered,
                    delivered
                            + NodeMetrics.readSum(jmx, "type=HintsService,name=HintsFailed", "Count")
                            + NodeMetrics.readSum(jmx, "type=HintsService,name=HintsTimedOut", "Count"),
                    NodeMetrics.readSum(
                                    jmx,
                                    "type=ThreadPools,path=internal,scope=HintsDispatcher,name=ActiveTasks",
                                    "Value")
                            > 0);
        }
    }

    /** Records a reading and returns the addresses for which hints may be pending. */
    synchronized Set<String> estimateTargets(Counters counters, long nowNanos) {
        Counters last = previous;
        previous = counters;
        counters.writtenByTarget().forEach((target, count) -> {
            if (last == null || !count.equals(last.writtenByTarget().get(target))) {
                lastWrittenAtByTarget.put(target, nowNanos);
            }
        });
        if (last == null || counters.isDelivering() || counters.attempts() != last.attempts()) {
            lastDeliveryAtNanos = nowNanos;
        }
        if (counters.written() == counters.delivered() && !counters.isDelivering()) {
            return Set.of();
        }
        if (isRecent(lastDeliveryAtNanos, nowNanos)) {
            // The node does not count deliveries by target, so they may go to any node that it has written hints for.
            return counters.writtenByTarget().isEmpty()
                    ? Set.of(UNKNOWN_TARGET)
                    : Set.copyOf(counters.writtenByTarget().keySet());
        }
        return lastWrittenAtByTarget.entrySet().stream()
                .filter(target -> isRecent(target.getValue(), nowNanos))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static boolean isRecent(long atNanos, long nowNanos) {
        return nowNanos - atNanos < DELIVERY_CYCLE.toNanos();
    }
}
