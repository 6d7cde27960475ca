package io.convoy.execution.run;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How long the clients of a cluster wait for its answers, as its nodes have measured it in the last minutes.
 *
 * @param median half of the requests were answered sooner
 * @param p99 99 of 100 requests were answered sooner, on the slowest node
 * @param requests a second
 * @param failures a second: too late, or with too few replicas
 */
public record ClientLatency(Duration median, Duration p99, double requests, double failures) {

    /** Fewer requests a second than this say nothing of what clients feel. */
    private static final double FEWEST = 0.1;

    /** What several nodes, or kinds of requests, say together; empty where nobody has asked them for anything. */
    public static Optional<ClientLatency> of(Collection<ClientLatency> parts) {
        List<ClientLatency> busy =
                parts.stream().filter(part -> part.requests >= FEWEST).toList();
        double requests = busy.stream().mapToDouble(ClientLatency::requests).sum();
        return busy.stream()
                .map(ClientLatency::p99)
                .max(Comparator.naturalOrder())
                .map(slowest -> new ClientLatency(
                        Duration.ofNanos(Math.round(busy.stream()
                                        .mapToDouble(part -> part.median.toNanos() * part.requests)
                                        .sum()
                                / requests)),
                        slowest,
                        requests,
                        busy.stream().mapToDouble(ClientLatency::failures).sum()));
    }
}
