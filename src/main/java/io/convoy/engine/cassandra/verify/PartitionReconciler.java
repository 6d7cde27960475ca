package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Digest;
import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.engine.cassandra.verify.Reconciliation.Cause;
import io.convoy.engine.cassandra.verify.Reconciliation.Stage;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells old inconsistencies from faults of the move, by repairing single partitions.
 *
 * <p>In a cluster that was never repaired, a row may be on one replica only, so that one side's quorum sees it and the
 * other's does not. A partition on which the source's replicas disagree is repaired across both datacenters. Any other
 * is repaired only within each datacenter: a difference that remains then is a fault, and is not copied to the source.
 *
 * <p>The loss of an old node removes the disagreement about rows that only that node had. After one, partitions
 * are therefore also repaired across both datacenters if the new replicas disagree, or lead in a table that was not truncated.
 * So are the writes that a datacenter has
 * missed in an event of the {@link UnprovenRanges}.
 *
 * <p>A row that still differs after a repair across the datacenters gets a second one. Trees ignore a tombstone past
 * {@code gc_grace_seconds}, so the first sends it only to the replicas with the deleted row, and that row to the others.
 *
 * <p>Counters have neither hints nor a preview, and a partition with too many tombstones cannot be read. Both are
 * repaired across the datacenters as far as {@link CopyTrust} allows.
 */
record PartitionReconciler(
        VerifyDatacenter step, RepairClusterSnapshot snapshot, RunNotes notes, StreamGate streams, Executor executor) {
    private static final int MAX_TOKENS = 500;

    /** A preview repair names at most thirty differing ranges. */
    private static final int TOKENS_PER_COMMAND = 25;

    private static final RepairSize SIZE = new RepairSize(0, 1);

    /** Selects the next partitions. There are none once so many repairs have not helped that the comparison fails. */
    Optional<Reconciliation> selectNext(Map<TablePart, SubrangeProgress> parts, CopyTrust trust) {
        List<TablePart> unreadable = new TombstoneRanges(parts).listPartitions();
        if (!unreadable.isEmpty()) {
            TablePart first = unreadable.get(0);
            Set<Long> tokens = unreadable.stream()
                    .filter(part -> part.qualifiedTable().equals(first.qualifiedTable()))
                    .map(part -> part.subrange().until())
                    .limit(MAX_TOKENS)
                    .collect(Collectors.toSet());
            return Optional.of(Reconciliation.start(
                    first, Cause.TOMBSTONES, tokens, trust.isCopyFinished(first.keyspace()) ? tokens : Set.of()));
        }
        if (parts.values().stream()
                        .flatMap(progress -> progress.listDifferingRowTokens(true))
                        .count()
                >= ComparisonMemory.MAX_DIFFERING_ROWS) {
            return Optional.empty();
        }
        return parts.entrySet().stream()
                .filter(part ->
                        part.getValue().listDifferingRowTokens(false).findAny().isPresent())
                .map(Map.Entry::getKey)
                .filter(part -> canReplicasDisagree(part) || isCounterTable(part.keyspace(), part.table()))
                .findFirst()
                .map(first -> isCounterTable(first.keyspace(), first.table())
                        ? selectCounters(first, parts, trust)
                        : selectRows(first, parts, trust));
    }

    private Reconciliation selectRows(TablePart first, Map<TablePart, SubrangeProgress> parts, CopyTrust trust) {
        Set<Long> tokens = collectTokens(first, parts);
        if (trust.mayHaveTruncatedRows(first)) {
            return Reconciliation.startWithinDatacenters(first, tokens);
        }
        OpenLosses open = trust.scopes().readOpenLosses();
        Set<Long> ledByCopy = listOfSameTable(first, parts)
                .flatMap(SubrangeProgress::listTokensWhereRightMayLead)
                .filter(tokens::contains)
                .collect(Collectors.toSet());
        Set<Long> across = new HashSet<>(
                trust.canRepairMissedRows(first.keyspace(), keepsTombstones(first.keyspace(), first.table()), open)
                        ? tokens
                        : Set.of());
        if (!trust.hasPassedComparison(first.keyspace())) {
            Instant liveFrom = trust.findStartOfLiveWrites();
            listOfSameTable(first, parts)
                    .flatMap(progress -> progress.listTokensWrittenBefore(liveFrom))
                    .filter(token -> across.contains(token)
                            && !trust.mayHaveLostCopiedRows(listHostIds(first.keyspace(), token), open))
                    .forEach(across::remove);
            across.removeAll(ledByCopy);
        }
        Keyspace keyspace = snapshot.findKeyspace(first.keyspace()).orElseThrow();
        tokens.stream()
                .filter(token -> !ledByCopy.contains(token)
                        && trust.mayLackFailedWrites(keyspace, () -> listReplicas(first.keyspace(), token), open))
                .forEach(across::add);
        if (trust.canRestoreRowsOfLostNode(first, open)) {
            across.addAll(ledByCopy);
        }
        listOfSameTable(first, parts)
                .flatMap(SubrangeProgress::listTokensForSecondRepair)
                .filter(tokens::contains)
                .forEach(across::add);
        return Reconciliation.start(first, Cause.ROWS, tokens, across);
    }

    private List<Peer> listReplicas(String keyspace, long token) {
        NavigableMap<Long, List<String>> replicas = snapshot.readReplicasByEndToken(
                snapshot.findKeyspace(keyspace).orElseThrow(),
                snapshot.selectLiveNode(snapshot.addressesIn(List.of(step.datacenter()))));
        return ReadCoordinatorSelector.findReplicas(replicas, token).stream()
                .flatMap(address -> snapshot.ring().findPeer(address).stream())
                .toList();
    }

    private Set<String> listHostIds(String keyspace, long token) {
        return listReplicas(keyspace, token).stream().map(Peer::hostId).collect(Collectors.toSet());
    }

    private boolean keepsTombstones(String keyspace, String name) {
        return snapshot.findKeyspace(keyspace).stream()
                .flatMap(found -> found.tables().stream())
                .anyMatch(table -> table.name().equals(name) && !table.hasShortLivedHints());
    }

    private static Stream<SubrangeProgress> listOfSameTable(TablePart first, Map<TablePart, SubrangeProgress> parts) {
        return parts.entrySet().stream()
                .filter(part -> part.getKey().qualifiedTable().equals(first.qualifiedTable()))
                .map(Map.Entry::getValue);
    }

    private static Reconciliation selectCounters(
            TablePart first, Map<TablePart, SubrangeProgress> parts, CopyTrust trust) {
        Set<Long> tokens = collectTokens(first, parts);
        if (trust.hasPassedComparison(first.keyspace())) {
            return Reconciliation.start(first, Cause.COUNTERS, tokens, tokens);
        }
        Set<Long> missed = new HashSet<>(trust.canRepairMissedCounters(first.keyspace()) ? tokens : Set.of());
        listOfSameTable(first, parts)
                .flatMap(SubrangeProgress::listTokensWhereRightMayLead)
                .forEach(missed::remove);
        return Reconciliation.start(first, Cause.COUNTERS, tokens, missed);
    }

    private boolean isCounterTable(String keyspace, String table) {
        return SchemaReader.readCounterTables(snapshot.node(), keyspace).contains(table);
    }

    private static Set<Long> collectTokens(TablePart first, Map<TablePart, SubrangeProgress> parts) {
        return listOfSameTable(first, parts)
                .flatMap(progress -> progress.listDifferingRowTokens(false))
                .distinct()
                .limit(MAX_TOKENS)
                .collect(Collectors.toSet());
    }

    private boolean canReplicasDisagree(TablePart part) {
        return snapshot.findKeyspace(part.keyspace())
                .map(Keyspace::replication)
                .filter(replication ->
                        replication.replicasIn(step.source()) > 1 || replication.replicasIn(step.datacenter()) > 1)
                .isPresent();
    }

    /**
     * Polls and starts commands, and returns empty if the table has been dropped. A stage whose commands keep failing
     * ends too; its rows then still differ and are reported.
     */
    Optional<Reconciliation> advance(Reconciliation state, int maxCommands) {
        Optional<Keyspace> keyspace = snapshot.findKeyspace(state.keyspace())
                .filter(found -> RepairClusterSnapshot.tableNames(found).anyMatch(state.table()::equals));
        if (keyspace.isEmpty()) {
            return Optional.empty();
        }
        if (state.stage() == Stage.ENDED) {
            return Optional.of(state);
        }
        if (state.listTokensOfStage().isEmpty()) {
            return advance(state.toNextStage(), maxCommands);
        }
        Set<String> datacenters =
                switch (state.stage()) {
                    case PREVIEW_SOURCE, REPAIR_SOURCE -> Set.of(step.source());
                    case REPAIR_BOTH, PREVIEW_BOTH, ENDED -> Set.of(step.source(), step.datacenter());
                    case PREVIEW_TARGET, REPAIR_TARGET -> Set.of(step.datacenter());
                };
        boolean isPreview = Set.of(Stage.PREVIEW_SOURCE, Stage.PREVIEW_TARGET, Stage.PREVIEW_BOTH)
                .contains(state.stage());
        RepairLedger ledger = createLedger(keyspace.get(), state, snapshot.addressesIn(datacenters));
        List<RepairCommandRunner.CompletedCommand> completed = new RepairCommandRunner(
                        snapshot.clusterConnections(),
                        executor,
                        isPreview ? RepairCommand.Kind.PREVIEW : RepairCommand.Kind.REPAIR,
                        datacenters,
                        List.of(state.table()))
                .advance(List.of(ledger), snapshot.liveNodes(), maxCommands, streams);
        Reconciliation next = recordResults(state, ledger, completed);
        return ledger.isComplete() || ledger.findFinalFailure().isPresent()
                ? advance(next.toNextStage(), maxCommands)
                : Optional.of(next);
    }

    private Reconciliation recordResults(
            Reconciliation state, RepairLedger ledger, List<RepairCommandRunner.CompletedCommand> commands) {
        Reconciliation.Result before = state.resultSoFar();
        Set<Long> across = new HashSet<>(state.acrossDatacenters());
        Set<Long> repaired = new HashSet<>(before.repaired());
        Set<Long> equalTrees = new HashSet<>(before.equalTrees());
        for (RepairCommandRunner.CompletedCommand completed : commands) {
            if (completed.statusText().equals(PreviewReport.NOTHING_TO_DO)) {
                continue;
            }
            switch (state.stage()) {
                case PREVIEW_SOURCE, PREVIEW_TARGET ->
                    across.addAll(toTokens(listDifferingRanges(completed, state.table())));
                case REPAIR_BOTH -> repaired.addAll(toTokens(completed.command().ranges()));
                case PREVIEW_BOTH -> {
                    // A preview calls a counter table in sync whatever its trees are.
                    if (PreviewReport.parse(completed.statusText()).inSync()
                            && !isCounterTable(state.keyspace(), state.table())) {
                        equalTrees.addAll(toTokens(completed.command().ranges()));
                    }
                }
                case REPAIR_SOURCE, REPAIR_TARGET, ENDED -> {}
            }
        }
        return state.withProgress(
                ledger.toMemory(),
                across,
                new Reconciliation.Result(repaired, equalTrees, before.failure().or(ledger::findFinalFailure)));
    }

    private static List<Long> toTokens(List<TokenRange> ranges) {
        return ranges.stream().map(range -> Long.valueOf(range.right())).toList();
    }

    /** Updates the open parts after the last stage. */
    void applyResult(Reconciliation ended, Map<TablePart, SubrangeProgress> parts) {
        if (ended.hasCause(Cause.TOMBSTONES)) {
            new TombstoneRanges(parts).applyResult(ended, notes);
            return;
        }
        Set<Long> repaired = ended.resultSoFar().repaired();
        parts.replaceAll((part, progress) ->
                ended.covers(part) ? progress.afterReconciliation(ended.tokens(), repaired) : progress);
        if (ended.hasCause(Cause.COUNTERS) || !keepsTombstones(ended.keyspace(), ended.table())) {
            ComparisonRemarks.Kind kind = ended.hasCause(Cause.COUNTERS)
                    ? ComparisonRemarks.Kind.COUNTERS_REPAIRED
                    : ComparisonRemarks.Kind.POSSIBLY_DELETED;
            repaired.stream()
                    .sorted()
                    .forEach(token -> ComparisonRemarks.add(
                            notes, TablePart.ofToken(ended.keyspace(), ended.table(), token), kind));
        }
    }

    private static List<TokenRange> listDifferingRanges(RepairCommandRunner.CompletedCommand completed, String table) {
        return Optional.ofNullable(PreviewReport.parse(completed.statusText())
                        .differingRangesByTable()
                        .get(table))
                .map(ranges -> ranges.isEmpty() ? completed.command().ranges() : ranges)
                .orElse(List.of());
    }

    private boolean hasSourceLostANode() {
        return UnprovenRanges.find(notes)
                .filter(unproven -> unproven.countLostStorages(step.source()) > 0)
                .isPresent();
    }

    private RepairLedger createLedger(Keyspace keyspace, Reconciliation state, Set<String> nodes) {
        NavigableMap<Long, List<String>> replicas =
                snapshot.readReplicasByEndToken(keyspace, snapshot.selectLiveNode(nodes));
        boolean isStageNeeded = state.stage() != Stage.PREVIEW_TARGET || hasSourceLostANode();
        List<OwnedRange> ranges = state.listTokensOfStage().stream()
                .filter(token -> isStageNeeded)
                .map(token -> new OwnedRange(
                        new TokenRange(String.valueOf(token - 1), String.valueOf(token)),
                        ReadCoordinatorSelector.findReplicas(replicas, token).stream()
                                .filter(nodes::contains)
                                .sorted()
                                .toList()))
                .filter(range -> range.replicas().size() > 1)
                .sorted(Comparator.comparing(range -> range.replicas().toString()))
                .toList();
        List<RepairCommand> commands = new ArrayList<>();
        for (int from = 0; from < ranges.size(); from += TOKENS_PER_COMMAND) {
            commands.addAll(RepairCommandPlanner.planCommands(
                    keyspace.name(),
                    ranges.subList(from, Math.min(ranges.size(), from + TOKENS_PER_COMMAND)),
                    nodes,
                    SIZE));
        }
        return new RepairLedger(Digest.of(ranges.toString()).brief(), SIZE, commands, state.progress());
    }
}
