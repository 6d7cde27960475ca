package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.baseline.ComparisonBaselines;
import io.convoy.engine.cassandra.baseline.DowntimeBound;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.PossibleLoss;
import io.convoy.engine.cassandra.baseline.SeenTransactions;
import io.convoy.engine.cassandra.baseline.SkippedSources;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.baseline.UnprovenRanges.Purpose;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.MigrationTarget;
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
 * <p>A repeated comparison is exact if it covers all {@link UnprovenRanges}. Otherwise it is provisional: it covers
 * those that are due before clients move, and leaves the full pass to the guard before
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

    ComparisonScope determine(HintLossSnapshot reading) {
        Optional<HintLossSnapshot> baseline = step.purpose() == VerifyDatacenter.Purpose.REPEAT
                ? baselines
                        .findOldestBaseline(context.cluster().name(), step.datacenter(), Set.copyOf(step.keyspaces()))
                        // A full pass would prolong a downtime, and a partial one there does not renew the baseline.
                        .filter(earlier -> isStandstill() || !RestoredRecord.invalidates(earlier.at(), context.notes()))
                : Optional.empty();
        UnprovenRanges unproven = UnprovenRanges.observe(context.notes(), reading, snapshot.ring());
        if (baseline.isPresent()) {
            unproven.adoptBaselines(step, baselines, context.cluster().name());
        }
        unproven.estimatePassOnce(() -> ComparisonEstimate.ofAllData(step.source(), snapshot));
        HintLossSnapshot current = reading.withTime(unproven.observedAt());
        OpenLosses due = findLosses(unproven, Purpose.CLIENTS).selectDueForClients(isPassShort(unproven));
        ComparisonScope scope = addLosses(
                baseline.flatMap(earlier -> findExactScope(earlier, current, unproven)
                                .or(() -> findProvisionalScope(current, due, unproven)))
                        .orElseGet(() -> ComparisonScope.ofEverything(current)),
                due,
                unproven);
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

    private ComparisonScope addLosses(ComparisonScope scope, OpenLosses due, UnprovenRanges unproven) {
        OpenLosses covered = scope.isProvisional()
                ? due.filter(loss -> !loss.affectsWholeRing())
                : findLosses(unproven, Purpose.DELETION).selectDueForClients(true);
        // What was due before the clients' move has been repaired then.
        Instant repairedUpTo = unproven.findProvenAt(flow(), step.keyspaces(), Purpose.CLIENTS);
        OpenLosses unrepaired = covered.filter(
                loss -> loss.at().isAfter(repairedUpTo) || loss.cause() == PossibleLoss.Cause.UNKNOWN_STORAGE);
        Set<String> undersized = step.purpose() == VerifyDatacenter.Purpose.REPEAT
                ? Set.of()
                : new ReplicaSizes(step, snapshot, executor).findUndersizedNodes();
        boolean isCopyFinished =
                step.keyspaces().stream().allMatch(new CopyTrust(step, scope, this, context)::isCopyFinished);
        MinorityWrites writes = findMinorityWrites(covered, unproven);
        Set<String> nodesToRepair = isCopyFinished ? selectNodesToRepair(writes, unproven) : Set.of();
        return scope.afterLosses(
                covered,
                isPassShort(unproven) && (!covered.isEmpty() || mayLackFailedWrites()),
                ReplicaRepair.plan(step, unrepaired, nodesToRepair, undersized, unproven, snapshot),
                isCopyFinished ? writes.selectKeyspacesLeftBy(nodesToRepair, followsStandardRebuild()) : Set.of());
    }

    private boolean followsStandardRebuild() {
        return step.purpose() == VerifyDatacenter.Purpose.AFTER_COPY
                && context.cluster()
                        .target()
                        .flatMap(MigrationTarget::access)
                        .flatMap(Access::kubernetes)
                        .filter(KubernetesAccess::standardRebuild)
                        .isPresent();
    }

    private Set<String> selectNodesToRepair(MinorityWrites writes, UnprovenRanges unproven) {
        return mustPostponeRepair(unproven) ? writes.selectFailedOrigins() : writes.selectNodes(context.direction());
    }

    private MinorityWrites findMinorityWrites(OpenLosses covered, UnprovenRanges unproven) {
        return new MinorityWrites(covered, listKeyspaces().toList(), unproven, snapshot.ring());
    }

    private boolean mustPostponeRepair(UnprovenRanges unproven) {
        return isStandstill() && !DowntimeBound.allowsRepairAndFullPass(context.cluster(), unproven);
    }

    /** The ranges then stay unproven, so that the next comparison repairs them. */
    private boolean hasPostponedRepair(UnprovenRanges unproven) {
        return mustPostponeRepair(unproven)
                && !findMinorityWrites(findLosses(unproven, Purpose.DELETION), unproven)
                        .selectNodes(context.direction())
                        .isEmpty();
    }

    private boolean mayLackFailedWrites() {
        SkippedSources skipped = SkippedSources.load(context.notes(), step.datacenter());
        return step.purpose() != VerifyDatacenter.Purpose.REPEAT
                && listKeyspaces()
                        .anyMatch(keyspace ->
                                !keyspace.isSystem() && skipped.canHideFailedWrites(keyspace, step.source()));
    }

    private Optional<ComparisonScope> findExactScope(
            HintLossSnapshot baseline, HintLossSnapshot current, UnprovenRanges unproven) {
        OpenLosses losses = findLosses(unproven, Purpose.DELETION);
        if (isStandstill()
                || losses.affectWholeRing()
                || !losses.selectDueForClients(isPassShort(unproven)).equals(losses)) {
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
                losses.listNodes(),
                withViews,
                Optional.of(tables),
                Optional.empty()));
    }

    /**
     * While the clients are stopped, the scope is still exact for tables with transactions, because a repeated
     * transaction would hide a missed commit from every later comparison.
     */
    private Optional<ComparisonScope> findProvisionalScope(
            HintLossSnapshot current, OpenLosses due, UnprovenRanges unproven) {
        Set<String> withTransactions = isStandstill()
                ? SeenTransactions.update(
                                context.notes(), snapshot.clusterConnections(), current.listAddresses(), executor)
                        .tables()
                : Set.of();
        if (due.affectWholeRing() && (withTransactions.isEmpty() || isPassShort(unproven))) {
            return Optional.empty();
        }
        OpenLosses sinceCommits = findLosses(unproven, Purpose.TRANSACTIONS);
        boolean mayLackCommits = sinceCommits.selectDueForClients(false).affectWholeRing()
                || sinceCommits
                        .filter(loss -> loss.datacenter().equals(flow().origin()))
                        .affectWholeRing();
        Set<String> tables = selectTables((keyspace, table) -> mayLackCommits || table.hasShortLivedHints());
        tables.retainAll(withTransactions);
        return Optional.of(new ComparisonScope(
                current,
                Optional.of(unproven.findProvenAt(flow(), step.keyspaces(), Purpose.CLIENTS)),
                due.listNodes(),
                Set.of(),
                Optional.of(tables),
                Optional.of(true)));
    }

    /** Reads the nodes again, because an event during a comparison explains a difference as well as an earlier one. */
    OpenLosses readOpenLosses() {
        return findLosses(UnprovenRanges.observe(context.notes(), readCounters(), snapshot.ring()), Purpose.DELETION)
                .selectDueForClients(true);
    }

    private boolean isPassShort(UnprovenRanges unproven) {
        return isStandstill() ? DowntimeBound.allowsFullPass(context.cluster(), unproven) : unproven.isSmallCluster();
    }

    private OpenLosses findLosses(UnprovenRanges unproven, Purpose purpose) {
        return unproven.findLosses(flow(), step.keyspaces(), listReplicationFactors(), purpose);
    }

    private Set<Integer> listReplicationFactors() {
        return listKeyspaces()
                .map(keyspace -> keyspace.replication().replicasIn(flow().destination()))
                .collect(Collectors.toSet());
    }

    /**
     * Records a successful comparison, so that the next one covers only what happened after its start.
     *
     * @param acceptedParts the parts with rows that an operator has accepted, whose tables the next one covers too
     */
    void recordSuccess(ComparisonScope scope, Set<TablePart> acceptedParts) {
        Optional<UnprovenRanges> unproven = UnprovenRanges.find(context.notes());
        Instant start = scope.startSnapshot().at();
        if (scope.previousStartedAt().isEmpty()
                && unproven.filter(this::hasPostponedRepair).isEmpty()) {
            unproven.ifPresent(ranges -> ranges.recordFullComparison(flow(), step.keyspaces(), start));
        } else if (isStandstill()) {
            unproven.ifPresent(ranges -> recordDowntime(scope, ranges));
            return;
        } else if (scope.isProvisional()) {
            unproven.ifPresent(ranges ->
                    ranges.recordComparison(flow(), step.keyspaces(), start, Purpose.CLIENTS, Purpose.REPAIR));
            return;
        } else {
            unproven.ifPresent(ranges -> ranges.recordComparison(flow(), step.keyspaces(), start, Purpose.values()));
        }
        baselines.saveBaseline(
                context.cluster().name(), step.datacenter(), Set.copyOf(step.keyspaces()), scope.startSnapshot());
        Set<String> accepted = new TreeSet<>(listAcceptedTables());
        accepted.removeAll(selectTables((keyspace, table) -> true));
        acceptedParts.forEach(part -> accepted.add(part.qualifiedTable()));
        context.notes().put(acceptedKey(), new AcceptedTables(accepted));
    }

    /** A long pass that is due stays so for the gate that starts the clients, where an operator can waive it. */
    private void recordDowntime(ComparisonScope scope, UnprovenRanges unproven) {
        Instant start = scope.startSnapshot().at();
        OpenLosses due = findLosses(unproven, Purpose.CLIENTS)
                .selectDueForClients(false)
                .filter(loss -> !loss.at().isAfter(start));
        unproven.recordComparison(flow(), step.keyspaces(), start, Purpose.TRANSACTIONS);
        if (!scope.isProvisional() || !due.affectWholeRing()) {
            unproven.recordComparison(flow(), step.keyspaces(), start, Purpose.CLIENTS);
        }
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
