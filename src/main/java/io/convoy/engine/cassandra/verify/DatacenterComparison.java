package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.engine.cassandra.rows.RowComparison;
import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Performs one poll of the comparison of two datacenters' data, continuing from the state that the previous poll
 * stored.
 *
 * <p>Preview repairs first compare the replicas' Merkle trees. Trees also differ while writes are in flight, so each
 * part (a token subrange of one table) whose trees differ is then compared row by row. Such a part is called open until
 * its rows prove equal. A <em>command</em> is one preview repair of some ranges, and a keyspace's <em>ledger</em>
 * tracks which of its commands are pending, running or completed.
 */
final class DatacenterComparison {

    /** The number of keyspaces whose Merkle trees are compared at the same time. */
    private static final int MAX_CONCURRENT_KEYSPACES = 4;

    /**
     * The limit on concurrent preview repairs is multiplied by the cluster's node count divided by this number, so that
     * larger clusters run more at once. One preview makes about six nodes read their data.
     */
    private static final int NODES_PER_COMMAND = 16;

    /**
     * The limit on the number of token subranges that await their row-by-row comparison. Once it is reached, no further
     * Merkle tree comparisons are started.
     */
    private static final int MAX_UNFINISHED_PARTS = 200;

    private static final int SCANS_PER_POLL = 10;

    private final VerifyDatacenter step;
    private final RepairClusterSnapshot snapshot;
    private final ReadCoordinatorSelector coordinatorSelector;
    private final Executor executor;
    private final Instant now;
    /** The progress of the Merkle tree comparison, by keyspace. */
    private final Map<String, KeyspaceRepairProgress> trees;

    private final Map<TablePart, SubrangeProgress> openParts;
    private final Map<String, ComparedRows> equalRows;
    private final Map<String, Instant> downSince;
    /** Says whether all data is compared, or only what may have diverged since an earlier comparison. */
    private final ComparisonScope scope;

    private @Nullable List<TreeComparison> treeComparisons;
    private final Map<String, Long> reconciledRows = new ConcurrentHashMap<>();

    /** Unreadable parts are tried once a minute, because each attempt may scan tombstones until it fails. */
    private final boolean retriesUnreadableParts;

    private int openedScans;
    private Optional<Reconciliation> reconciliation;
    private DifferenceRepair differenceRepair;

    private final List<String> failures = new ArrayList<>();
    private final Map<String, List<String>> counterTablesByKeyspace = new HashMap<>();
    private volatile boolean differenceLimitReached;

    DatacenterComparison(
            VerifyDatacenter step,
            RepairClusterSnapshot snapshot,
            ComparisonMemory memory,
            Instant now,
            Executor executor) {
        this.step = step;
        this.snapshot = snapshot;
        this.coordinatorSelector = new ReadCoordinatorSelector(snapshot);
        this.executor = executor;
        this.now = now;
        this.trees = new HashMap<>(memory.trees());
        this.openParts = new ConcurrentSkipListMap<>(memory.openParts());
        this.equalRows = new HashMap<>(memory.equalRows());
        this.scope = memory.scope().orElseThrow();
        this.openedScans = memory.openedScans().orElse(0);
        this.reconciliation = memory.reconciliation();
        this.differenceRepair = memory.differenceRepair().orElse(DifferenceRepair.NONE);
        this.retriesUnreadableParts = now.truncatedTo(ChronoUnit.MINUTES).isAfter(memory.lastPolledAt());

        Set<String> downNodes = snapshot.addressesIn(datacenters());
        downNodes.removeAll(snapshot.liveNodes());
        this.downSince = memory.updateDownSince(downNodes);
        if (!downNodes.containsAll(memory.downSince().keySet())) {
            openParts.replaceAll((part, progress) -> progress.withoutFailures());
            // The node may have come back without its data, which changes how the partitions must be repaired.
            reconciliation = reconciliation.filter(waiting -> waiting.stage() != Reconciliation.Stage.PREVIEW_SOURCE);
        }
    }

    /** Returns the state to store for the next poll. */
    ComparisonMemory toMemory() {
        return new ComparisonMemory(
                trees,
                openParts,
                equalRows,
                downSince,
                now,
                Optional.of(scope),
                Optional.of(openedScans),
                reconciliation,
                Optional.of(differenceRepair));
    }

    /** Returns the rows that this poll found equal after the repair of their partitions, by table. */
    Map<String, Long> reconciledRows() {
        return reconciledRows;
    }

    /**
     * Returns the reasons why Merkle trees could not be compared. A failed preview repair is listed only when no other
     * preview repair of its keyspace can make progress.
     */
    List<String> failures() {
        return failures;
    }

    List<Keyspace> existingKeyspaces() {
        return step.keyspaces().stream()
                .flatMap(name -> snapshot.findKeyspace(name).stream())
                .toList();
    }

    /**
     * Returns whether the Merkle trees of every keyspace have been compared. A keyspace that is missing from the schema
     * is skipped as dropped, but only if all nodes agree on the schema.
     */
    boolean isComplete() {
        List<Keyspace> existing = existingKeyspaces();
        return (existing.size() == step.keyspaces().size() || snapshot.hasSchemaAgreement())
                && areReplicasRepaired()
                && differenceRepair.listParts().isEmpty()
                && openedScans == scope.scannedTables().orElse(Set.of()).size()
                && listTreeComparisons().stream().allMatch(comparison -> comparison.isCompleteIn(trees));
    }

    /**
     * Describes each datacenter in which the keyspace has no replicas. A comparison would find no difference there, but
     * would prove nothing.
     */
    static List<String> findMissingReplicas(Keyspace keyspace, List<String> datacenters) {
        return datacenters.stream()
                .filter(datacenter -> keyspace.replication().isPerDatacenter()
                        && keyspace.replication().replicasIn(datacenter) == 0)
                .map(datacenter -> keyspace.name() + ": it has no replicas in " + datacenter)
                .toList();
    }

    private List<TreeComparison> listTreeComparisons() {
        if (treeComparisons == null) {
            treeComparisons = TreeComparison.listFor(existingKeyspaces(), step, scope, snapshot);
        }
        return treeComparisons;
    }

    private List<String> datacenters() {
        return List.of(step.source(), step.datacenter());
    }

    /** Opens the parts of further tables that are compared without Merkle trees. */
    private void openScans() {

        List<String> tables = scope.scannedTables().orElse(Set.of()).stream()
                .sorted()
                .skip(openedScans)
                .limit(SCANS_PER_POLL)
                .toList();
        for (String table : tables) {
            String[] names = table.split("\\.", 2);
            TokenSubrange.WHOLE_RING.forEach(subrange ->
                    openParts.put(new TablePart(names[0], names[1], subrange), SubrangeProgress.notStarted()));
        }
        openedScans += tables.size();
    }

    boolean areReplicasRepaired() {
        return scope.repair()
                .map(repair -> repair.isComplete(step, snapshot, trees))
                .orElse(true);
    }

    /** Advances the repair of whole replicas, with at most this many commands at once. */
    void repairReplicas(int maxCommands, StreamGate streams, Predicate<String> isWaived) {
        scope.repair()
                .flatMap(repair -> repair.advance(step, snapshot, trees, maxCommands, streams, isWaived, executor))
                .ifPresent(failures::add);
    }

    /** Advances the repair of differing parts, and opens them afterwards. It takes turns with the reconciliation, because a node coordinates one repair at a time. */
    void repairDifferences(int maxCommands, StreamGate streams, Predicate<String> isWaived) {
        if (reconciliation.isPresent() || differenceRepair.listParts().isEmpty()) {
            return;
        }
        RepairCommandRunner runner = new RepairCommandRunner(
                snapshot.clusterConnections(),
                executor,
                RepairCommand.Kind.REPAIR,
                Set.copyOf(datacenters()),
                List.of());
        DifferenceRepair started = differenceRepair.withBatch();
        differenceRepair = started.advance(
                snapshot,
                datacenters(),
                ledger -> runner.advance(List.of(ledger), snapshot.liveNodes(), maxCommands, streams),
                isWaived,
                failures::add);
        if (differenceRepair.batch().isEmpty()) {
            started.batch().forEach(part -> openParts.put(part, SubrangeProgress.notStarted()));
        }
    }

    /** Advances the repair of the partitions whose rows differ, with at most this many commands at once. */
    void reconcilePartitions(int maxCommands, RunNotes notes, StreamGate streams, CopyTrust trust) {
        PartitionReconciler reconciler = new PartitionReconciler(step, snapshot, notes, streams, executor);
        reconciliation = reconciliation.flatMap(current -> reconciler.advance(current, maxCommands));
        if (reconciliation.isPresent() && reconciliation.get().stage() == Reconciliation.Stage.ENDED) {
            reconciler.applyResult(reconciliation.get(), openParts);
            reconciliation = Optional.empty();
        }

        closeEqualParts();
        if (differenceRepair.batch().isEmpty()) {
            reconciliation = reconciliation.or(() -> reconciler.selectNext(openParts, trust));
        }
    }

    /** Excludes the ranges that cannot be read and that an operator has waived. */
    void skipWaivedRanges(StepContext context) {
        openParts.forEach((part, progress) -> {
            TablePart rest = part.withSubrange(progress.findUncompared(part.subrange()));
            if (progress.isUnreadable()
                    && StepObjections.isWaived(context, rest.toObjection("").name())) {
                ComparisonRemarks.add(context.notes(), rest, ComparisonRemarks.Kind.WAIVED);
                openParts.remove(part);
            }
        });
    }

    /** Excludes the matching tables from the row comparison. The predicate receives names as {@code keyspace.table}. */
    void skipTables(Predicate<String> isWaived) {
        openParts.keySet().stream()
                .map(TablePart::qualifiedTable)
                .distinct()
                .filter(isWaived)
                .toList()
                .forEach(table -> openParts.keySet().removeIf(part -> part.qualifiedTable()
                        .equals(table)));
    }

    void compareTrees(AdaptiveConcurrencyLimit concurrencyLimit) {
        existingKeyspaces().forEach(keyspace -> failures.addAll(findMissingReplicas(keyspace, datacenters())));
        if (!areReplicasRepaired()) {
            return;
        }
        Map<String, RepairLedger> ledgers = listTreeComparisons().stream()
                .filter(comparison -> !comparison.isCompleteIn(trees))
                .limit(MAX_CONCURRENT_KEYSPACES)
                .collect(Collectors.toMap(TreeComparison::key, comparison -> comparison.createLedger(trees)));
        int nodeCount = snapshot.addressesIn(datacenters()).size();
        int maxCommands = concurrencyLimit.isLatencyHigh()
                ? 1
                : concurrencyLimit.concurrency() * Math.max(1, nodeCount / NODES_PER_COMMAND);
        ComparisonMemory state = toMemory();
        boolean canStartCommands =
                state.countUnfinishedParts() < MAX_UNFINISHED_PARTS && !state.hasReachedDifferenceLimit();
        if (canStartCommands) {
            openScans();
        }
        new RepairCommandRunner(
                        snapshot.clusterConnections(),
                        executor,
                        RepairCommand.Kind.PREVIEW,
                        Set.copyOf(datacenters()),
                        List.of())
                .advance(
                        List.copyOf(ledgers.values()),
                        snapshot.liveNodes(),
                        canStartCommands ? maxCommands : 0,
                        StreamGate.CLOSED)
                .forEach(this::openDifferingParts);
        ledgers.forEach((keyspace, ledger) -> {
            ledger.findFinalFailure().ifPresent(reason -> {
                failures.add(keyspace + ": " + reason);
                ledger.resetExhaustedAttempts();
            });
            trees.put(keyspace, ledger.toMemory());
        });
    }

    /**
     * Schedules a row-by-row comparison of the tables and ranges in which a completed preview repair found differing
     * Merkle trees, or for which it gave no result.
     */
    private void openDifferingParts(RepairCommandRunner.CompletedCommand completed) {
        Keyspace keyspace =
                snapshot.findKeyspace(completed.command().keyspace()).orElseThrow();
        List<String> counterTables = counterTablesByKeyspace.computeIfAbsent(
                keyspace.name(), name -> SchemaReader.readCounterTables(snapshot.node(), name));
        Map<String, List<TokenRange>> rangesByTable = PreviewReport.parse(completed.statusText())
                .selectRangesToRead(RepairClusterSnapshot.tableNames(keyspace).toList(), counterTables);
        if (!completed.tables().isEmpty()) {
            rangesByTable.keySet().retainAll(completed.tables());
        }
        boolean repairsFirst = scope.repairsDifferences(step, keyspace.name());
        rangesByTable.forEach((table, ranges) -> {
            List<TablePart> parts = TokenSubrange.of(
                            ranges.isEmpty() ? completed.command().ranges() : ranges)
                    .stream()
                    .map(subrange -> new TablePart(keyspace.name(), table, subrange))
                    .toList();
            if (repairsFirst && !counterTables.contains(table)) {
                differenceRepair = differenceRepair.plus(parts);
            } else {
                parts.forEach(part -> openParts.put(part, SubrangeProgress.notStarted()));
            }
        });
    }

    /**
     * Compares, row by row and until the deadline, the token subranges that Merkle trees could not prove equal. Several
     * workers each take one subrange of one table at a time.
     */
    void compareRows(AdaptiveConcurrencyLimit concurrencyLimit, long deadlineNanos) {
        differenceLimitReached = toMemory().hasReachedDifferenceLimit();
        // Token subranges with earlier failed reads come late. Their timeouts could otherwise use up the time until the
        // deadline before any healthy subrange is read.
        // Rereading the known differences could use it up too, so the parts that are at rest follow all others.
        Queue<TablePart> parts = openParts.entrySet().stream()
                .filter(part -> retriesUnreadableParts || !part.getValue().isUnreadable())
                .filter(part -> !isBeingReconciled(part.getKey(), part.getValue()))
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparing(SubrangeProgress::isAtRest).thenComparingInt(SubrangeProgress::failures)))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
        Map<String, Optional<RowComparison>> comparisonsByTable = new ConcurrentHashMap<>();
        List<String> workers = IntStream.range(0, Math.min(concurrencyLimit.concurrency(), parts.size()))
                .mapToObj(String::valueOf)
                .toList();
        NodeResponses.queryAll(
                workers, worker -> compareQueuedParts(parts, comparisonsByTable, deadlineNanos), executor);
        new TombstoneRanges(openParts).split();
        closeEqualParts();
    }

    private void closeEqualParts() {
        List.copyOf(openParts.entrySet()).stream()
                .filter(part -> part.getValue().isEqual())
                .forEach(part -> closeEqualPart(part.getKey(), part.getValue().rows()));
    }

    private boolean isBeingReconciled(TablePart part, SubrangeProgress progress) {
        return reconciliation
                .filter(current ->
                        current.covers(part) && progress.differentTokens().anyMatch(current.tokens()::contains))
                .isPresent();
    }

    private int compareQueuedParts(
            Queue<TablePart> parts, Map<String, Optional<RowComparison>> comparisonsByTable, long deadlineNanos) {
        int comparedCount = 0;
        TablePart part = parts.poll();
        while (part != null && System.nanoTime() - deadlineNanos < 0) {
            comparePart(part, comparisonsByTable, deadlineNanos);
            comparedCount++;
            part = parts.poll();
        }
        return comparedCount;
    }

    private void comparePart(
            TablePart part, Map<String, Optional<RowComparison>> comparisonsByTable, long deadlineNanos) {
        Optional<Keyspace> keyspace = snapshot.findKeyspace(part.keyspace());
        Optional<RowComparison> comparison = keyspace.flatMap(existingKeyspace -> comparisonsByTable.computeIfAbsent(
                part.qualifiedTable(), ignored -> RowComparison.of(snapshot.node(), part.keyspace(), part.table())));
        if (comparison.isEmpty()) {
            boolean isListed =
                    keyspace.stream().flatMap(RepairClusterSnapshot::tableNames).anyMatch(part.table()::equals);
            if (!isListed && snapshot.hasSchemaAgreement()) {
                // The table has neither columns nor an entry in the schema, so it has been dropped.
                openParts.remove(part);
            }
            return;
        }
        SubrangeProgress progress = openParts.getOrDefault(part, SubrangeProgress.notStarted());
        if (differenceLimitReached && progress.isUntouched()) {
            return;
        }
        try {
            CqlNode source = coordinatorSelector.selectCoordinator(
                    step.source(), keyspace.orElseThrow(), part, progress.failures());
            CqlNode target = coordinatorSelector.selectCoordinator(
                    step.datacenter(), keyspace.orElseThrow(), part, progress.failures());
            SubrangeProgress next =
                    comparison.get().advance(progress, part.subrange(), source, target, now, deadlineNanos);
            openParts.put(part, next);
            long reconciled = next.countReconciledSince(progress);
            if (reconciled > 0 && !comparison.get().hasCounters()) {
                reconciledRows.merge(part.qualifiedTable(), reconciled, Long::sum);
            }
        } catch (UnreachableException e) {
            openParts.put(part, progress.withFailure(String.valueOf(e.getMessage())));
        }
    }

    private void closeEqualPart(TablePart part, long rows) {
        openParts.remove(part);
        equalRows.merge(
                part.keyspace(), ComparedRows.NONE.plusSubrange(rows), (total, added) -> total.plusSubrange(rows));
    }
}
