package io.convoy.cassandra.link;

import io.convoy.cassandra.model.Allowance;
import io.convoy.cassandra.model.RequestTotals;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Monitors a cluster's client latency through the metrics of its coordinators, and derives how much work Convoy may run
 * concurrently.
 */
final class ClientWaits {

    private static final long FRESH_NANOS = Duration.ofSeconds(2).toNanos();

    private final Map<String, RequestTotals> earlier = new TreeMap<>();
    private Allowance allowance = Allowance.FIRST;
    private long lookedAt = System.nanoTime() - FRESH_NANOS;

    /**
     * Samples all nodes in parallel, at most every two seconds, and returns the adjusted limit. Nodes that do not
     * respond are ignored.
     */
    synchronized Allowance allowance(Collection<String> nodes, Function<String, StorageService> jmx, Executor threads) {
        if (System.nanoTime() - lookedAt < FRESH_NANOS) {
            return allowance;
        }
        Map<String, RequestTotals> now = NodeAnswers.ask(
                        nodes, node -> jmx.apply(node).clientRequests(), threads)
                .given();
        if (now.isEmpty()) {
            return allowance;
        }
        RequestTotals lately = now.entrySet().stream()
                .map(node -> node.getValue().since(earlier.getOrDefault(node.getKey(), node.getValue())))
                .reduce(RequestTotals.NONE, RequestTotals::plus);
        allowance = allowance.after(now.values().stream().reduce(RequestTotals.NONE, RequestTotals::plus), lately);
        earlier.clear();
        earlier.putAll(now);
        lookedAt = System.nanoTime();
        return allowance;
    }
}
