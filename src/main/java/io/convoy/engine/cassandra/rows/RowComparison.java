package io.convoy.engine.cassandra.rows;

import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.UnreachableException;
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
 *
 * <p>The two datacenters are called <em>left</em> and <em>right</em>. A <em>suspect</em> is a row that differed when it
 * was last read. The table is compared one token subrange at a time, over several short polls; the scan pauses while it
 * is <em>full</em>, that is, while it holds the maximum number of suspects.
 */
public final class RowComparison {

    private static final int RECHECKS_PER_POLL = 4;

    private final TableRowLayout layout;

    /** The number of rows after which the scan of a subrange ends. */
    private final long maxRows;

    RowComparison(TableRowLayout layout, long maxRows) {
        this.layout = layout;
        this.maxRows = maxRows;
    }

    /** Creates the comparison of a table, or returns empty if the table has been dropped. */
    public static Optional<RowComparison> of(CqlNode node, String keyspace, String table, long maxRows) {
        return TableRowLayout.read(node, keyspace, table).map(layout -> new RowComparison(layout, maxRows));
    }

    /**
     * Continues the comparison until the end of the token subrange or the deadline. It first rereads the rows that
     * differed earlier, because a write in flight may have caused the difference. A failed read loses at most one page
     * of progress.
     */
    public SubrangeProgress advance(
            SubrangeProgress previous,
            TokenSubrange subrange,
            CqlNode left,
            CqlNode right,
            Instant now,
            long deadlineNanos) {
        RowSources sources = new RowSources(
                new RowReader(left.session(), layout, countMaxPairs() + 1),
                new RowReader(right.session(), layout, countMaxPairs() + 1));
        return advance(previous, subrange, sources, now, deadlineNanos);
    }

    /** Static rows count here too, so that a scan ends before its queries' limit would make rows seem missing. */
    private long countMaxPairs() {
        return 2 * Math.min(maxRows, Integer.MAX_VALUE);
    }

    /** The readers of the two datacenters. */
    record RowSources(RowSource left, RowSource right) {}

    SubrangeProgress advance(
            SubrangeProgress previous, TokenSubrange subrange, RowSources sources, Instant now, long deadlineNanos) {
        SubrangeProgress progress = previous;
        try {
            progress = previous.withSuspects(recheckSuspects(previous.suspects(), sources, now));

            return progress.ended() || progress.isFull()
                    ? progress.withoutFailures()
                    : scanRows(progress, subrange, sources, now, deadlineNanos);
        } catch (UnreachableException e) {
            return progress.withFailure(ReadFailures.describe(e));
        }
    }

    /**
     * Reads the rows that differed earlier several times in succession, and returns those that still differ. One read
     * is not enough, because a row that is written hundreds of times per second is only occasionally equal in both
     * datacenters.
     */
    private Map<RowKey, SuspectRow> recheckSuspects(Map<RowKey, SuspectRow> suspects, RowSources sources, Instant now) {
        Map<RowKey, SuspectRow> remaining = suspects;
        for (int attempt = 0; attempt < RECHECKS_PER_POLL && !remaining.isEmpty(); attempt++) {
            remaining = recheckOnce(remaining, sources, now);
        }
        return remaining;
    }

    private Map<RowKey, SuspectRow> recheckOnce(Map<RowKey, SuspectRow> suspects, RowSources sources, Instant now) {
        Map<RowKey, CompletableFuture<Optional<SuspectRow>>> pendingChecks = new HashMap<>();
        Map<RowKey, SuspectRow> remaining = new TreeMap<>();
        suspects.forEach((key, suspect) -> {
            pendingChecks.put(
                    key, readPair(key, sources).thenApply(pair -> suspect.afterRecheck(findDifference(pair), now)));
            if (pendingChecks.size() >= SubrangeProgress.MAX_SUSPECTS) {
                awaitRechecks(pendingChecks, remaining);
            }
        });
        awaitRechecks(pendingChecks, remaining);
        return remaining;
    }

    /**
     * Waits for the pending rechecks. They run in batches, because a connection carries only a limited number of
     * concurrent requests.
     */
    private static void awaitRechecks(
            Map<RowKey, CompletableFuture<Optional<SuspectRow>>> pendingChecks, Map<RowKey, SuspectRow> remaining) {
        pendingChecks.forEach(
                (key, result) -> PagedRows.awaitResult(result).ifPresent(suspect -> remaining.put(key, suspect)));
        pendingChecks.clear();
    }

    private CompletableFuture<RowPair> readPair(RowKey key, RowSources sources) {
        boolean staticRow = layout.isClustered() && key.clustering().isEmpty();
        CompletionStage<Optional<RowValues>> leftResult = sources.left().readRow(key);
        CompletionStage<Optional<RowValues>> rightResult = sources.right().readRow(key);
        return leftResult
                .thenCombine(
                        rightResult,
                        (leftRow, rightRow) ->
                                new RowPair(leftRow.orElse(null), rightRow.orElse(null), staticRow, true))
                .toCompletableFuture();
    }

    private Optional<RowDifference> findDifference(RowPair pair) {
        return RowDifference.of(pair, layout.dataColumns(pair.staticRow()));
    }

    private SubrangeProgress scanRows(
            SubrangeProgress start, TokenSubrange subrange, RowSources sources, Instant now, long deadlineNanos) {
        ScanState scan = new ScanState(start);
        // A page that outlasts the poll must not be discarded.
        int firstPageSize = sources.left().chooseFirstPageSize(start);
        try {
            RowMergeIterator merge = new RowMergeIterator(
                    layout,
                    sources.left().readRows(subrange, start),
                    sources.right().readRows(subrange, start),
                    start.last().map(RowKey::partition));
            for (long pairs = 0; scan.rows < maxRows && pairs < countMaxPairs() && merge.hasNext(); pairs++) {
                boolean mayPause = scan.hasAdvanced() && pairs >= firstPageSize;
                if (scan.isFull() || (mayPause && System.nanoTime() - deadlineNanos >= 0)) {
                    return scan.toPartialProgress();
                }
                scan.add(merge.next(), now);
            }
            return scan.toFinalProgress();
        } catch (UnreachableException e) {
            return scan.toPartialProgress().withFailure(ReadFailures.describe(e));
        }
    }

    /** The results that one poll's scan has accumulated. */
    private final class ScanState {

        private final SubrangeProgress start;
        private final Map<RowKey, SuspectRow> suspects;
        private final int maxSuspects;
        private long rows;
        private long rowsAtResumePoint;
        private @Nullable RowPair resumePoint;

        ScanState(SubrangeProgress start) {
            this.start = start;
            this.suspects = new TreeMap<>(start.suspects());
            this.maxSuspects = suspects.size() + start.remainingSuspectCapacity();
            this.rows = start.rows();
            this.rowsAtResumePoint = start.rows();
        }

        void add(RowPair pair, Instant now) {
            findDifference(pair)
                    .ifPresent(difference -> suspects.putIfAbsent(
                            layout.rowKeyOf(pair),
                            SuspectRow.of(layout.tokenOf(pair.anyPresentRow()), difference, now)));
            rows += pair.staticRow() ? 0 : 1;
            if (pair.resumable()) {
                resumePoint = pair;
                rowsAtResumePoint = rows;
            }
        }

        /**
         * Returns whether the scan has reached a row from which the next poll can resume. The poll's deadline applies
         * only from then on, so every poll makes progress even if fetching a page is slow.
         */
        boolean hasAdvanced() {
            return resumePoint != null;
        }

        boolean isFull() {
            return suspects.size() >= maxSuspects;
        }

        SubrangeProgress toPartialProgress() {
            RowPair lastPair = resumePoint;
            return lastPair == null
                    ? start.withSuspects(suspects)
                    : new SubrangeProgress(
                            layout.tokenOf(lastPair.anyPresentRow()),
                            Optional.of(layout.rowKeyOf(lastPair)),
                            rowsAtResumePoint,
                            false,
                            0,
                            "",
                            suspects);
        }

        SubrangeProgress toFinalProgress() {
            return new SubrangeProgress(start.token(), Optional.empty(), rows, true, 0, "", suspects);
        }
    }
}
