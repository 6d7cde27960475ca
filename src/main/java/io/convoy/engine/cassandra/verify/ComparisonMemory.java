package io.convoy.engine.cassandra.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.migration.execution.notes.ImmutableNote;
import io.convoy.migration.execution.run.StepMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The state that the comparison of two datacenters stores between polls. The comparison first checks Merkle trees, then
 * reads the rows of each part (a token subrange of one table) whose trees differ. The state stays small, because equal
 * data is only counted.
 *
 * @param trees the progress of the Merkle tree comparisons, by keyspace
 * @param openParts the parts that are being compared row by row, or that differ
 * @param equalRows the rows that proved equal in such parts, by keyspace
 * @param downSince the time since which each down node has been down
 * @param lastPolledAt the time of the last poll
 * @param scope whether all data is compared or only what may have diverged since an earlier comparison; empty before
 *     the first poll
 * @param openedScans how many of the scope's scanned tables, in the order of their names, have been given parts
 * @param reconciliation the repair of differing partitions that is in progress
 * @param differenceRepair the parts that await a repair before they are opened
 */
public record ComparisonMemory(
        Map<String, KeyspaceRepairProgress> trees,
        @JsonProperty("open") Map<TablePart, SubrangeProgress> openParts,
        @JsonProperty("equal") Map<String, ComparedRows> equalRows,
        @JsonProperty("absent") Map<String, Instant> downSince,
        @JsonProperty("seen") Instant lastPolledAt,
        Optional<ComparisonScope> scope,
        Optional<Integer> openedScans,
        Optional<Reconciliation> reconciliation,
        Optional<DifferenceRepair> differenceRepair)
        implements ImmutableNote {

    /**
     * Cassandra's default hint window. No hints are stored for a node that has been down for longer, so it misses
     * writes until it is repaired.
     */
    private static final Duration HINT_WINDOW = Duration.ofHours(3);

    static final int MAX_DIFFERING_ROWS = 200;

    public ComparisonMemory {
        trees = Map.copyOf(trees);
        openParts = Collections.unmodifiableMap(new TreeMap<>(openParts));
        equalRows = Map.copyOf(equalRows);
        downSince = Map.copyOf(downSince);
    }

    ComparisonMemory(
            Map<String, KeyspaceRepairProgress> trees,
            Map<TablePart, SubrangeProgress> openParts,
            Map<String, ComparedRows> equalRows,
            Map<String, Instant> downSince,
            Instant lastPolledAt) {
        this(
                trees,
                openParts,
                equalRows,
                downSince,
                lastPolledAt,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    ComparisonMemory withScope(ComparisonScope newScope) {
        return new ComparisonMemory(
                trees,
                openParts,
                equalRows,
                downSince,
                lastPolledAt,
                Optional.of(newScope),
                openedScans,
                reconciliation,
                differenceRepair);
    }

    /**
     * Loads the stored progress. Without a scope, which older releases did not store, it cannot be judged after a long
     * interruption, and is discarded.
     */
    static ComparisonMemory load(StepMemory<ComparisonMemory> memory, Instant now) {
        return memory.get()
                .filter(stored -> stored.scope().isPresent() || !stored.isLongInterrupted(now))
                .orElseGet(() -> startAt(now));
    }

    static ComparisonMemory startAt(Instant now) {
        return new ComparisonMemory(Map.of(), Map.of(), Map.of(), Map.of(), now);
    }

    /** Returns whether the last poll is so old that a node may since have been down for the whole hint window. */
    private boolean isLongInterrupted(Instant now) {
        return Duration.between(lastPolledAt, now).compareTo(HINT_WINDOW) >= 0;
    }

    /**
     * Returns the outage start of each node that is down now. A newly down node is assumed to have been down since the
     * last poll.
     */
    Map<String, Instant> updateDownSince(Set<String> downNodes) {
        return downNodes.stream()
                .collect(Collectors.toMap(node -> node, node -> downSince.getOrDefault(node, lastPolledAt)));
    }

    /** Returns whether so many rows differ that the comparison should stop searching and report them. */
    boolean hasReachedDifferenceLimit() {
        return openParts.values().stream()
                        .mapToLong(progress -> progress.differingKeys().size())
                        .sum()
                >= MAX_DIFFERING_ROWS;
    }

    List<TablePart> listPartsToRepair() {
        return differenceRepair.orElse(DifferenceRepair.NONE).listParts();
    }

    /** Returns how many parts (token subranges of one table) still have rows to read or to recheck. */
    long countUnfinishedParts() {
        return openParts.values().stream()
                        .filter(progress -> !progress.isAtRest() || progress.isUnreadable())
                        .count()
                + listPartsToRepair().size();
    }

    /**
     * Resets the counts of failed reads, so that a retry of the step reads again the token subranges that were given up
     * as unreadable. The failed poll's time is not kept, because the runner takes any change of this state for progress and
     * would grant endless attempts.
     */
    ComparisonMemory resetForRetry(Instant previousPollAt) {
        Map<TablePart, SubrangeProgress> resetParts = new TreeMap<>(openParts);
        resetParts.replaceAll((part, progress) -> progress.withoutFailures());
        return new ComparisonMemory(
                trees,
                resetParts,
                equalRows,
                downSince,
                previousPollAt,
                scope,
                openedScans,
                reconciliation,
                differenceRepair);
    }
}
