package io.convoy.cassandra.rows;

import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.UnreachableException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Compares a table between two datacenters row by row, including write times and TTLs. Both datacenters are read at
 * LOCAL_QUORUM at the same moment. {@link SuspectRow} distinguishes a real difference from a write that is still in
 * flight.
 */
public final class RowComparison {

    private static final int TIMES = 4;

    private final TableShape shape;

    RowComparison(TableShape shape) {
        this.shape = shape;
    }

    /** Creates the comparison of a table, or returns empty if the table has been dropped. */
    public static Optional<RowComparison> of(CqlNode node, String keyspace, String table) {
        return TableShape.read(node, keyspace, table).map(RowComparison::new);
    }

    /**
     * Rechecks the suspect rows, then continues the comparison until the end of the subrange or the deadline. A failed
     * read loses at most one page of progress.
     */
    public StretchProgress advance(
            StretchProgress before, Stretch stretch, CqlNode left, CqlNode right, Instant now, long deadlineNanos) {
        Sides sides = new Sides(new RowReader(left.session(), shape), new RowReader(right.session(), shape));
        return advance(before, stretch, sides, now, deadlineNanos);
    }

    /** The readers of the two datacenters. */
    record Sides(RowSource left, RowSource right) {}

    StretchProgress advance(StretchProgress before, Stretch stretch, Sides sides, Instant now, long deadlineNanos) {
        StretchProgress seen = before;
        try {
            seen = before.with(again(before.suspects(), sides, now));
            return seen.ended() || seen.isFull() ? seen.triedAnew() : scan(seen, stretch, sides, now, deadlineNanos);
        } catch (UnreachableException e) {
            return seen.failed(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Rechecks the suspect rows several times in a row. A row that is written hundreds of times per second is only
     * occasionally equal in both datacenters.
     */
    private Map<RowKey, Suspect> again(Map<RowKey, Suspect> suspects, Sides sides, Instant now) {
        Map<RowKey, Suspect> remaining = suspects;
        for (int time = 0; time < TIMES && !remaining.isEmpty(); time++) {
            remaining = once(remaining, sides, now);
        }
        return remaining;
    }

    private Map<RowKey, Suspect> once(Map<RowKey, Suspect> suspects, Sides sides, Instant now) {
        Map<RowKey, CompletableFuture<Optional<Suspect>>> asked = new HashMap<>();
        Map<RowKey, Suspect> remaining = new TreeMap<>();
        suspects.forEach((key, suspect) -> {
            asked.put(key, pair(key, sides).thenApply(pair -> suspect.after(difference(pair), now)));
            if (asked.size() >= StretchProgress.MOST_SUSPECTS) {
                await(asked, remaining);
            }
        });
        await(asked, remaining);
        return remaining;
    }

    /**
     * Waits for the pending rechecks. They run in batches, because a connection carries only a limited number of
     * concurrent requests.
     */
    private static void await(Map<RowKey, CompletableFuture<Optional<Suspect>>> asked, Map<RowKey, Suspect> remaining) {
        asked.forEach((key, answer) -> PagedRows.arrived(answer).ifPresent(still -> remaining.put(key, still)));
        asked.clear();
    }

    private CompletableFuture<RowPair> pair(RowKey key, Sides sides) {
        boolean shared = shape.isClustered() && key.clustering().isEmpty();
        CompletionStage<Optional<RowValues>> one = sides.left().row(key);
        CompletionStage<Optional<RowValues>> other = sides.right().row(key);
        return one.thenCombine(other, (here, there) -> new RowPair(here.orElse(null), there.orElse(null), shared, true))
                .toCompletableFuture();
    }

    private Optional<RowDifference> difference(RowPair pair) {
        return RowDifference.of(pair, shape.columns(pair.shared()));
    }

    private StretchProgress scan(StretchProgress from, Stretch stretch, Sides sides, Instant now, long deadlineNanos) {
        Scan scan = new Scan(from);
        try {
            RowMerge merge = new RowMerge(
                    shape,
                    sides.left().rows(stretch, from),
                    sides.right().rows(stretch, from),
                    from.last().map(RowKey::partition));
            while (merge.hasNext()) {
                if (scan.isFull() || (scan.hasMoved() && System.nanoTime() - deadlineNanos >= 0)) {
                    return scan.reached();
                }
                scan.add(merge.next(), now);
            }
            return scan.ended();
        } catch (UnreachableException e) {
            return scan.reached().failed(String.valueOf(e.getMessage()));
        }
    }

    /** The results that one poll's scan has accumulated. */
    private final class Scan {

        private final StretchProgress from;
        private final Map<RowKey, Suspect> suspects;
        private final int most;
        private long rows;
        private long settledRows;
        private @Nullable RowPair last;

        Scan(StretchProgress from) {
            this.from = from;
            this.suspects = new TreeMap<>(from.suspects());
            this.most = suspects.size() + from.room();
            this.rows = from.rows();
            this.settledRows = from.rows();
        }

        void add(RowPair pair, Instant now) {
            difference(pair)
                    .ifPresent(seen ->
                            suspects.putIfAbsent(shape.key(pair), Suspect.of(shape.token(pair.any()), seen, now)));
            rows += pair.shared() ? 0 : 1;
            if (pair.settled()) {
                last = pair;
                settledRows = rows;
            }
        }

        /**
         * Returns whether the scan has passed at least one resume point. The deadline applies only after that, so every
         * poll makes progress even if a page is slow.
         */
        boolean hasMoved() {
            return last != null;
        }

        boolean isFull() {
            return suspects.size() >= most;
        }

        StretchProgress reached() {
            RowPair reached = last;
            return reached == null
                    ? from.with(suspects)
                    : new StretchProgress(
                            shape.token(reached.any()),
                            Optional.of(shape.key(reached)),
                            settledRows,
                            false,
                            0,
                            "",
                            suspects);
        }

        StretchProgress ended() {
            return new StretchProgress(from.token(), Optional.empty(), rows, true, 0, "", suspects);
        }
    }
}
