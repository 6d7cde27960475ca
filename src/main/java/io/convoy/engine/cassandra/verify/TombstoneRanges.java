package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Handles the parts whose scan the replicas abort because of their tombstones.
 *
 * <p>The limit applies to each query, so such a part is split until its pieces can be read. What remains is a single
 * partition, which the {@link PartitionReconciler} repairs and compares by its trees. Neither has such a limit.
 *
 * @param parts the comparison's open parts, which this class changes
 */
record TombstoneRanges(Map<TablePart, SubrangeProgress> parts) {

    private static final int SPLITS_PER_POLL = 4;

    /** Splits the narrowest parts first, which bounds the number of open parts. */
    void split() {
        List<TablePart> narrowest = parts.entrySet().stream()
                .filter(part ->
                        part.getValue().hasHitTombstoneLimit() && !isAtOnePartition(part.getKey(), part.getValue()))
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparingLong(part -> part.subrange().countTokens()))
                .limit(SPLITS_PER_POLL)
                .toList();
        for (TablePart part : narrowest) {
            Objects.requireNonNull(parts.remove(part))
                    .split(part.subrange())
                    .forEach((piece, progress) -> parts.putIfAbsent(part.withSubrange(piece), progress));
        }
    }

    /** Lists the parts of which only the partition at the last token is left to read. */
    List<TablePart> listPartitions() {
        return parts.entrySet().stream()
                .filter(part -> isAtOnePartition(part.getKey(), part.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isAtOnePartition(TablePart part, SubrangeProgress progress) {
        return progress.hasHitTombstoneLimit()
                && progress.findUnread(part.subrange()).hasOneToken();
    }

    /** A successful repair is enough, because the trees of a partition that is being written are rarely equal. */
    void applyResult(Reconciliation ended, RunNotes notes) {
        Reconciliation.Result result = ended.resultSoFar();
        for (TablePart part : listPartitions()) {
            long token = part.subrange().until();
            if (!ended.covers(part) || !ended.tokens().contains(token)) {
                continue;
            }
            boolean hasEqualTrees = result.equalTrees().contains(token);
            if (hasEqualTrees || result.repaired().contains(token)) {
                parts.computeIfPresent(part, (unused, progress) -> progress.withRestProven());
                ComparisonRemarks.add(
                        notes,
                        TablePart.ofToken(part.keyspace(), part.table(), token),
                        hasEqualTrees ? ComparisonRemarks.Kind.EQUAL_TREES : ComparisonRemarks.Kind.REPAIRED_ONLY);
            } else {
                String reason = "The partition with the token " + token
                        + " has more tombstones than tombstone_failure_threshold allows; the replicas' logs name its key. "
                        + result.failure()
                                .map(failure -> "Its repair failed: " + failure)
                                .orElse(
                                        "Its Merkle trees did not prove equal. Unless the table was truncated during its copy, run "
                                                + ComparisonReport.formatRepairCommand(part, token));
                parts.computeIfPresent(part, (unused, progress) -> progress.withLastingFailure(reason));
            }
        }
    }
}
