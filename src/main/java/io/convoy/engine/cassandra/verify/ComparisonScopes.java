package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.baseline.ComparisonBaselines;
import io.convoy.engine.cassandra.baseline.ComparisonCheckpoint;
import io.convoy.engine.cassandra.baseline.HintHistory;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.baseline.SeenTransactions;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines what a comparison must cover, and records what a finished one has covered.
 *
 * <p>A repeated comparison is exact if the counters account for every write since the baseline. Otherwise it is
 * provisional: it covers the losses that the {@link HintHistory} knows, and leaves the full pass to the guard before
 * each keyspace's withdrawal. An earlier pass of a large cluster would be invalid again by then.
 */
record ComparisonScopes(
        VerifyDatacenter step,
        StepContext context,
        RepairClusterSnapshot snapshot,
        ComparisonBaselines baselines,
        Executor executor) {

    private static final NoteKey<AcceptedTables> ACCEPTED_TABLES_KEY =
            new NoteKey<>("accepted-tables", AcceptedTables.class);

    /** The tables whose last comparison left out rows that changed too often. */
    record AcceptedTables(Set<String> tables) {}

    HintLossSnapshot readCounters() {
        return NodeHintCounts.takeSnapshot(
                snapshot.clusterConnections(), snapshot.ring().addresses(), context.now(), executor);
    }

    /** Returns why a repeated comparison cannot tell its scope yet: a silent node may have lost hints. */
    Optional<String> findObstacle(HintLossSnapshot current) {
        List<String> silent = snapshot.ring().peersIn(flow().origin()).stream()
                .filter(peer -> !current.hasNode(peer.hostId()))
                .map(Peer::address)
                .toList();
        return step.purpose() == VerifyDatacenter.Purpose.REPEAT && !silent.isEmpty()
                ? Optional.of("The comparison starts when the hint counters of " + String.join(", ", silent)
                        + " can be read. Start these nodes, or check that Convoy reaches their JMX and CQL ports")
                : Optional.empty();
    }

    ComparisonScope determine(HintLossSnapshot current) {
        Optional<HintLossSnapshot> baseline = step.purpose() == VerifyDatacenter.Purpose.REPEAT
                ? baselines
                        .findOldestBaseline(context.cluster().name(), step.datacenter(), Set.copyOf(step.keyspaces()))
                        // A full pass would prolong a downtime, and a partial one there does not renew the baseline.
                        .filter(earlier -> isStandstill() || !RestoredRecord.invalidates(earlier.at(), context.notes()))
                : Optional.empty();
        HintHistory history = HintHistory.record(context.notes(), baseline.orElse(current), current, snapshot.ring());
        ComparisonScope scope = baseline.flatMap(earlier ->
                        findExactScope(earlier, current).or(() -> findProvisionalScope(earlier, current, history)))
                .orElseGet(() -> ComparisonScope.ofEverything(current));
        TableSizes sizes = new TableSizes(snapshot, step.source());
        Set<String> scanned = selectTables((keyspace, table) ->
                scope.isFullyCompared(keyspace.name(), table.name()) && sizes.isCheaperToScan(keyspace, table.name()));
        // Cassandra neither hints nor counts a missed counter update, and a preview repair skips counter tables.
        listKeyspaces()
                .filter(keyspace -> !scope.isProvisional()
                        && scope.findNodesToCompare(keyspace.name()).isPresent())
                .forEach(keyspace -> SchemaReader.readCounterTables(snapshot.node(), keyspace.name())
                        .forEach(table -> scanned.add(keyspace.name() + "." + table)));
        return scope.withScannedTables(scanned);
    }

    private Optional<ComparisonScope> findExactScope(HintLossSnapshot baseline, HintLossSnapshot current) {
        int fewestReplicas = listKeyspaces()
                .mapToInt(keyspace -> keyspace.replication().replicasIn(flow().destination()))
                .min()
                .orElse(1);
        Optional<Set<String>> nodes = flow().findNodesMissingWrites(baseline, current, fewestReplicas);
        if (isStandstill() || nodes.isEmpty()) {
            return Optional.empty();
        }
        Set<String> tables = selectTables((keyspace, table) -> table.hasShortLivedHints());
        tables.addAll(listAcceptedTables());
        Set<String> withViews = listKeyspaces()
                .filter(keyspace -> SchemaReader.hasViews(snapshot.node(), keyspace))
                .map(Keyspace::name)
                .collect(Collectors.toSet());
        return Optional.of(new ComparisonScope(
                current.withOpenRisksSince(baseline),
                Optional.of(baseline.at()),
                nodes.get(),
                withViews,
                Optional.of(tables),
                Optional.empty(),
                Optional.empty()));
    }

    /**
     * While the clients are stopped, the scope is still exact for tables with transactions, because a repeated
     * transaction would hide a missed commit from every later comparison.
     */
    private Optional<ComparisonScope> findProvisionalScope(
            HintLossSnapshot baseline, HintLossSnapshot current, HintHistory history) {
        ComparisonCheckpoint checkpoint =
                ComparisonCheckpoint.findOldest(context.notes(), flow(), step.keyspaces(), baseline);
        Set<String> withTransactions = isStandstill()
                ? SeenTransactions.update(
                                context.notes(), snapshot.clusterConnections(), current.listAddresses(), executor)
                        .tables()
                : Set.of();
        if (withTransactions.isEmpty() && history.hasGapAfter(checkpoint.lossesUpTo(), flow())) {
            return Optional.empty();
        }
        boolean mayLackCommits = history.mayHaveUncountedLossAfter(checkpoint.transactionsUpTo(), flow());
        Set<String> tables = selectTables((keyspace, table) -> mayLackCommits || table.hasShortLivedHints());
        tables.retainAll(withTransactions);
        return Optional.of(new ComparisonScope(
                current,
                Optional.of(checkpoint.lossesUpTo()),
                history.findLossesAfter(checkpoint.lossesUpTo(), flow()),
                Set.of(),
                Optional.of(tables),
                Optional.empty(),
                Optional.of(true)));
    }

    /** Returns the addresses of the nodes that are known to have missed writes after the time. */
    List<String> findLossesAfter(Instant time, ComparisonScope scope) {
        Set<String> hostIds = HintHistory.record(
                        context.notes(), scope.startSnapshot(), readCounters(), snapshot.ring())
                .findLossesAfter(time, flow());
        return snapshot.ring().peers().stream()
                .filter(peer -> hostIds.contains(peer.hostId()))
                .map(Peer::address)
                .toList();
    }

    /**
     * Records a successful comparison, so that the next one covers only what happened after its start.
     *
     * @param acceptedParts the parts with rows that an operator has accepted, whose tables the next one covers too
     */
    void recordSuccess(ComparisonScope scope, Set<TablePart> acceptedParts) {
        if (scope.isProvisional()
                || (isStandstill() && scope.previousStartedAt().isPresent())) {
            step.keyspaces()
                    .forEach(keyspace -> ComparisonCheckpoint.advance(
                            context.notes(),
                            flow(),
                            keyspace,
                            scope.startSnapshot().at(),
                            isStandstill()));
            return;
        }
        baselines.saveBaseline(
                context.cluster().name(), step.datacenter(), Set.copyOf(step.keyspaces()), scope.startSnapshot());
        Set<String> accepted = new TreeSet<>(listAcceptedTables());
        accepted.removeAll(selectTables((keyspace, table) -> true));
        acceptedParts.forEach(part -> accepted.add(part.qualifiedTable()));
        context.notes().put(acceptedKey(), new AcceptedTables(accepted));
    }

    private Set<String> listAcceptedTables() {
        return context.notes().find(acceptedKey()).map(AcceptedTables::tables).orElse(Set.of());
    }

    private NoteKey<AcceptedTables> acceptedKey() {
        return ACCEPTED_TABLES_KEY.child(step.datacenter());
    }

    private Set<String> selectTables(BiPredicate<Keyspace, Keyspace.Table> condition) {
        return listKeyspaces()
                .flatMap(keyspace -> keyspace.tables().stream()
                        .filter(table -> condition.test(keyspace, table))
                        .map(table -> keyspace.name() + "." + table.name()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Stream<Keyspace> listKeyspaces() {
        return step.keyspaces().stream().flatMap(name -> snapshot.findKeyspace(name).stream());
    }

    private WriteFlow flow() {
        return WriteFlow.of(step, context.direction());
    }

    private boolean isStandstill() {
        return step.standstill().orElse(false);
    }
}
