package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Digest;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.engine.cassandra.verify.Reconciliation.Stage;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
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

/**
 * Tells old inconsistencies from faults of the move, by repairing single partitions.
 *
 * <p>In a cluster that was never repaired, a row may be on one replica only, so that one side's quorum sees it and the
 * other's does not. A partition on which the source's replicas disagree is repaired across both datacenters. Any other
 * is repaired only within each datacenter: a difference that remains then is a fault, and is not copied to the source.
 *
 * <p>The loss of an old node removes the disagreement about rows that only that node had. After one, partitions
 * are therefore also repaired across both datacenters if the new replicas disagree.
 */
record PartitionReconciler(
        VerifyDatacenter step, RepairClusterSnapshot snapshot, RunNotes notes, StreamGate streams, Executor executor) {
    private static final int MAX_TOKENS = 500;

    /** A preview repair names at most thirty differing ranges. */
    private static final int TOKENS_PER_COMMAND = 25;

    private static final RepairSize SIZE = new RepairSize(0, 1);

    /** Selects the next partitions. There are none once so many repairs have not helped that the comparison fails. */
    Optional<Reconciliation> selectNext(Map<TablePart, SubrangeProgress> parts) {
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
                .filter(this::canReplicasDisagree)
                .findFirst()
                .map(first -> new Reconciliation(
                        first.keyspace(),
                        first.table(),
                        collectTokens(first, parts),
                        Set.of(),
                        Stage.PREVIEW_SOURCE,
                        Optional.empty()));
    }

    private static Set<Long> collectTokens(TablePart first, Map<TablePart, SubrangeProgress> parts) {
        return parts.entrySet().stream()
                .filter(part -> part.getKey().qualifiedTable().equals(first.qualifiedTable()))
                .flatMap(part -> part.getValue().listDifferingRowTokens(false))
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
     * Polls and starts commands, and returns empty when the last stage has ended. A stage whose commands keep failing
     * ends too; its rows then still differ and are reported.
     */
    Optional<Reconciliation> advance(Reconciliation state, int maxCommands) {
        Optional<Keyspace> keyspace = snapshot.findKeyspace(state.keyspace())
                .filter(found -> RepairClusterSnapshot.tableNames(found).anyMatch(state.table()::equals));
        if (keyspace.isEmpty()) {
            return Optional.empty();
        }
        Set<String> datacenters =
                switch (state.stage()) {
                    case PREVIEW_SOURCE, REPAIR_SOURCE -> Set.of(step.source());
                    case REPAIR_BOTH -> Set.of(step.source(), step.datacenter());
                    case PREVIEW_TARGET, REPAIR_TARGET -> Set.of(step.datacenter());
                };
        boolean isPreview = state.stage() == Stage.PREVIEW_SOURCE || state.stage() == Stage.PREVIEW_TARGET;
        RepairLedger ledger = createLedger(keyspace.get(), state, snapshot.addressesIn(datacenters));
        Set<Long> inconsistent = new HashSet<>(state.inconsistentInSource());
        new RepairCommandRunner(
                        snapshot.clusterConnections(),
                        executor,
                        isPreview ? RepairCommand.Kind.PREVIEW : RepairCommand.Kind.REPAIR,
                        datacenters,
                        List.of(state.table()))
                .advance(List.of(ledger), snapshot.liveNodes(), maxCommands, streams).stream()
                        .filter(completed -> isPreview)
                        .flatMap(completed -> listDifferingRanges(completed, state.table()).stream())
                        .forEach(range -> inconsistent.add(Long.valueOf(range.right())));
        Reconciliation next = state.withProgress(ledger.toMemory(), inconsistent);
        return ledger.isComplete() || ledger.findFinalFailure().isPresent()
                ? next.toNextStage().flatMap(following -> advance(following, maxCommands))
                : Optional.of(next);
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
