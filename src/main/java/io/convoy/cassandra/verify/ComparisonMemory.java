package io.convoy.cassandra.verify;

import io.convoy.cassandra.rows.StretchProgress;
import io.convoy.execution.run.StepMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The step memory of the comparison of two datacenters. It stays small, because equal data is only counted and details
 * are kept only for parts that are in progress or differ.
 *
 * @param trees the Merkle tree comparisons, by keyspace
 * @param openParts the parts whose trees differed and that are being compared row by row
 * @param equalRows the rows that proved equal in such parts, by keyspace
 * @param downSince the time since which each down node has been down
 * @param lastPolledAt the time of the last poll
 * @param scope the scope of the comparison; empty before the first poll
 */
record ComparisonMemory(
        Map<String, KeyspaceRepair> trees,
        Map<TablePart, StretchProgress> open,
        Map<String, ComparedRows> equal,
        Map<String, Instant> absent,
        Instant seen,
        Optional<ComparisonScope> scope) {

    /** Cassandra's default hint window. Writes that a node misses during a longer outage are never delivered to it. */
    private static final Duration HINTS_KEPT = Duration.ofHours(3);

    private static final int MOST_DIFFERENT = 200;

    ComparisonMemory {
        trees = Map.copyOf(trees);
        open = Collections.unmodifiableMap(new TreeMap<>(open));
        equal = Map.copyOf(equal);
        absent = Map.copyOf(absent);
    }

    ComparisonMemory(
            Map<String, KeyspaceRepair> trees,
            Map<TablePart, StretchProgress> open,
            Map<String, ComparedRows> equal,
            Map<String, Instant> absent,
            Instant seen) {
        this(trees, open, equal, absent, seen, Optional.empty());
    }

    ComparisonMemory within(ComparisonScope known) {
        return new ComparisonMemory(trees, open, equal, absent, seen, Optional.of(known));
    }

    /**
     * Loads the stored memory. It starts afresh if the last poll is older than the hint window, because nodes may have
     * missed writes unobserved.
     */
    static ComparisonMemory of(StepMemory<ComparisonMemory> memory, Instant now) {
        return memory.get()
                .filter(known -> Duration.between(known.seen(), now).compareTo(HINTS_KEPT) < 0)
                .orElseGet(() -> new ComparisonMemory(Map.of(), Map.of(), Map.of(), Map.of(), now));
    }

    /**
     * Returns the nodes whose outage has exceeded the hint window since the last poll. They have missed writes for
     * which no hints are kept.
     */
    Set<String> absentForLong(Instant now) {
        return absent.entrySet().stream()
                .filter(node -> Duration.between(node.getValue(), now).compareTo(HINTS_KEPT) >= 0)
                .filter(node -> Duration.between(node.getValue(), seen).compareTo(HINTS_KEPT) < 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the outage start of each node that is down now. A newly down node is assumed to have been down since the
     * last poll.
     */
    Map<String, Instant> absentAt(Set<String> down) {
        return down.stream().collect(Collectors.toMap(node -> node, node -> absent.getOrDefault(node, seen)));
    }

    /** Returns whether so many rows differ that the comparison should stop searching and report them. */
    boolean isEnough() {
        return open.values().stream()
                        .mapToLong(progress -> progress.different().size())
                        .sum()
                >= MOST_DIFFERENT;
    }

    /** Returns how many parts still have rows to read or to recheck. */
    long unread() {
        return open.values().stream().filter(progress -> !progress.isAtRest()).count();
    }

    /** Resets the read failures, so that a retry of the step reads the unreadable parts again. */
    ComparisonMemory triedAnew() {
        Map<TablePart, StretchProgress> again = new TreeMap<>(open);
        again.replaceAll((part, progress) -> progress.triedAnew());
        return new ComparisonMemory(trees, again, equal, absent, seen, scope);
    }
}
