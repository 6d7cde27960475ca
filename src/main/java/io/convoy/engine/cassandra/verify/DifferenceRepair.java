package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Digest;
import io.convoy.engine.cassandra.connection.TokenRangeCache;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The repair of the parts whose Merkle trees differ, across both datacenters and before their rows are read. Equal trees
 * already prove every replica, so this covers {@link MinorityWrites} without a further pass over all data.
 *
 * @param batch the parts of one table that are being repaired
 * @param progress the progress of the batch's commands
 */
record DifferenceRepair(List<TablePart> waiting, List<TablePart> batch, Optional<KeyspaceRepairProgress> progress) {
    static final DifferenceRepair NONE = new DifferenceRepair(List.of(), List.of(), Optional.empty());

    DifferenceRepair {
        waiting = List.copyOf(waiting);
        batch = List.copyOf(batch);
    }

    List<TablePart> listParts() {
        return Stream.concat(batch.stream(), waiting.stream()).toList();
    }

    DifferenceRepair plus(List<TablePart> parts) {
        return new DifferenceRepair(
                Stream.concat(waiting.stream(), parts.stream()).toList(), batch, progress);
    }

    /** Begins with the table that has waited longest, unless a batch is in progress. */
    DifferenceRepair withBatch() {
        if (!batch.isEmpty() || waiting.isEmpty()) {
            return this;
        }
        Predicate<TablePart> isNext =
                part -> part.qualifiedTable().equals(waiting.get(0).qualifiedTable());
        return new DifferenceRepair(
                waiting.stream().filter(isNext.negate()).toList(),
                waiting.stream().filter(isNext).toList(),
                Optional.empty());
    }

    /**
     * Polls and starts the batch's commands. The batch is empty afterwards if it is repaired, or its table dropped or waived.
     *
     * @param runner advances the commands of a ledger
     * @param failures receives the reason if they keep failing
     */
    DifferenceRepair advance(
            RepairClusterSnapshot snapshot,
            List<String> datacenters,
            Consumer<RepairLedger> runner,
            Predicate<String> isWaived,
            Consumer<String> failures) {
        TablePart first = batch.get(0);
        DifferenceRepair ended = new DifferenceRepair(waiting, List.of(), Optional.empty());
        Optional<Keyspace> keyspace = snapshot.findKeyspace(first.keyspace())
                .filter(found -> RepairClusterSnapshot.tableNames(found).anyMatch(first.table()::equals));
        if (keyspace.isEmpty()) {
            return snapshot.hasSchemaAgreement() ? ended : this;
        }
        RepairLedger ledger = createLedger(snapshot, keyspace.get(), snapshot.addressesIn(datacenters));
        if (isWaived.test(first.qualifiedTable()) && ledger.running().isEmpty()) {
            return ended;
        }
        ledger.restrictTo(List.of(first.table()));
        runner.accept(ledger);
        ledger.findFinalFailure().ifPresent(reason -> {
            failures.accept(first.keyspace() + ": the repair of differing ranges of " + first.qualifiedTable()
                    + " failed: " + reason);
            ledger.resetExhaustedAttempts();
        });
        return ledger.isComplete() ? ended : new DifferenceRepair(waiting, batch, Optional.of(ledger.toMemory()));
    }

    private RepairLedger createLedger(RepairClusterSnapshot snapshot, Keyspace keyspace, Set<String> nodes) {
        String queriedNode = snapshot.selectLiveNode(nodes);
        TokenRangeCache.CachedRanges agreed = snapshot.readAgreedRanges(keyspace, queriedNode);
        RepairSize size = progress.map(KeyspaceRepairProgress::size)
                .orElseGet(() -> RepairClusterSnapshot.estimateRepairSize(1, agreed, queriedNode));
        NavigableMap<Long, List<String>> replicas = agreed.replicasByEndToken().get();
        List<OwnedRange> ranges = new ArrayList<>();
        // Cassandra refuses ranges that overlap, or that span a node's token.
        for (TokenSubrange subrange : TokenSubrange.of(batch.stream()
                .map(part -> toRange(part.subrange().after(), part.subrange().until()))
                .toList())) {
            long start = subrange.after();
            while (start < subrange.until()) {
                long end = Math.min(
                        subrange.until(),
                        Optional.ofNullable(replicas.higherKey(start)).orElse(Long.MAX_VALUE));
                ranges.add(new OwnedRange(
                        toRange(start, end),
                        ReadCoordinatorSelector.findReplicas(replicas, end).stream()
                                .filter(nodes::contains)
                                .sorted()
                                .toList()));
                start = end;
            }
        }
        return new RepairLedger(
                Digest.of(ranges.toString()).brief(),
                size,
                RepairCommandPlanner.planCommands(keyspace.name(), ranges, nodes, size),
                progress);
    }

    private static TokenRange toRange(long after, long until) {
        return new TokenRange(String.valueOf(after), String.valueOf(until));
    }
}
