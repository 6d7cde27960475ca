package io.convoy.execution.latency;

import io.convoy.base.RunId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses which runs to sample next, starting with those that have waited longest. A run is chosen at most once a
 * minute, whether or not its cluster responds.
 */
final class LatencyTurns {

    private static final Duration FORGOTTEN = Duration.ofDays(1);

    private final Map<RunId, Instant> asked = new HashMap<>();

    synchronized List<RunId> next(Collection<RunId> due, Instant minute, int most) {
        asked.values().removeIf(minute.minus(FORGOTTEN)::isAfter);
        List<RunId> next = due.stream()
                .filter(run -> last(run).isBefore(minute))
                .sorted(Comparator.comparing(this::last))
                .limit(most)
                .toList();
        next.forEach(run -> asked.put(run, minute));
        return next;
    }

    private Instant last(RunId run) {
        return asked.getOrDefault(run, Instant.MIN);
    }
}
