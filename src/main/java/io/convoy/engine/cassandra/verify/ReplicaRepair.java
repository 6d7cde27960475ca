package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Plurals;
import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.PossibleLoss;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The repair of new replicas that may lack much of their data, such as a replacement that has streamed from incomplete
 * neighbours. Equal quorum reads would hide that, but clients also read at {@code LOCAL_ONE}.
 *
 * @param hostIds the nodes whose ranges are repaired
 * @param keyspacesWithSource the keyspaces whose old replicas take part, because the last copy of a write may be on one of them
 * @param shortLivedTables the tables whose tombstones may have been purged on the replicas that got them
 */
record ReplicaRepair(Set<String> hostIds, Set<String> keyspacesWithSource, Optional<List<String>> shortLivedTables) {

    private static final String KEY_SUFFIX = "/repair";
    private static final int MAX_NAMED_TABLES = 10;

    /**
     * Exceeds the limit of a comparison. A node with 256 tokens is
     * in over 1,000 sets of replicas, each of which would otherwise need a command for each keyspace. The limit on bytes
     * still bounds the trees' memory, and a node coordinates only one repair at a time.
     */
    private static final int MAX_TREES_PER_COMMAND = 16 * RepairSize.MAX_TREES_PER_COMMAND;

    /** Returns the repair that the losses, {@link MinorityWrites} and {@link ReplicaSizes} call for. A rollback does not fill the new nodes. */
    static Optional<ReplicaRepair> plan(
            VerifyDatacenter step,
            OpenLosses losses,
            Set<String> nodesWithMinorityWrites,
            Set<String> undersizedNodes,
            UnprovenRanges unproven,
            RepairClusterSnapshot snapshot) {
        List<Keyspace> keyspaces = step.keyspaces().stream()
                .flatMap(name -> snapshot.findKeyspace(name).stream())
                .toList();

        Set<String> hostIds = snapshot.ring().peersIn(step.datacenter()).stream()
                .map(Peer::hostId)
                .filter(hostId -> losses.flow().destination().equals(step.datacenter()))
                .filter(hostId -> undersizedNodes.contains(hostId)
                        || losses.losses().stream()
                                .anyMatch(loss -> loss.datacenter().equals(step.datacenter())
                                        && (loss.cause() == PossibleLoss.Cause.FEWER_NODES
                                                || (loss.needsRepair()
                                                        && loss.hostId().equals(hostId)))))
                .collect(Collectors.toCollection(HashSet::new));
        hostIds.addAll(nodesWithMinorityWrites);
        if (hostIds.isEmpty()) {
            return Optional.empty();
        }
        // Each new replica copies from another old one, so a lost one may have had the only copy of that replica's
        // rows.
        boolean hasLostCopy = unproven.countLostStorages(step.datacenter()) > 0;
        long lostSources = unproven.countLostStorages(step.source());
        Set<String> withSource = keyspaces.stream()
                .filter(keyspace -> !nodesWithMinorityWrites.isEmpty()
                        || hasLostCopy
                        || lostSources >= (keyspace.replication().replicasIn(step.datacenter()) + 1) / 2)
                .map(Keyspace::name)
                .collect(Collectors.toSet());
        List<String> shortLived = keyspaces.stream()
                .filter(keyspace -> !keyspace.isSystem())
                .flatMap(keyspace -> keyspace.tables().stream()
                        .filter(Keyspace.Table::hasShortLivedHints)
                        .map(table -> keyspace.name() + "." + table.name()))
                .toList();
        return Optional.of(new ReplicaRepair(hostIds, withSource, Optional.of(shortLived)));
    }

    boolean isComplete(
            VerifyDatacenter step, RepairClusterSnapshot snapshot, Map<String, KeyspaceRepairProgress> progress) {
        return findNext(step, snapshot, progress).isEmpty();
    }

    /** Polls and starts the commands of one keyspace, updates the progress, and returns why they keep failing if they do. */
    Optional<String> advance(
            VerifyDatacenter step,
            RepairClusterSnapshot snapshot,
            Map<String, KeyspaceRepairProgress> progress,
            int maxCommands,
            StreamGate streams,
            Predicate<String> isWaived,
            Executor executor) {
        return findNext(step, snapshot, progress).flatMap(planner -> {
            RepairLedger ledger = snapshot.createLedger(
                    planner,
                    selectMeasuredNode(step, planner),
                    planner.keyspace().tables().size(),
                    size -> size.withTreeLimit(MAX_TREES_PER_COMMAND),
                    Optional.ofNullable(progress.get(keyOf(planner))));
            leaveOutWaivedTables(planner.keyspace(), ledger, isWaived);
            new RepairCommandRunner(
                            snapshot.clusterConnections(),
                            executor,
                            RepairCommand.Kind.REPAIR,
                            listDatacenters(step, planner.keyspace()),
                            List.of())
                    .advance(List.of(ledger), snapshot.liveNodes(), maxCommands, streams);
            Optional<String> failure = ledger.findFinalFailure();
            failure.ifPresent(reason -> ledger.resetExhaustedAttempts());
            progress.put(keyOf(planner), ledger.toMemory());
            return failure.map(
                    reason -> planner.keyspace().name() + ": the repair of its new replicas failed: " + reason);
        });
    }

    /** An operator waives a table that cannot be read, and its repair would fail too. Running commands end first. */
    private static void leaveOutWaivedTables(Keyspace keyspace, RepairLedger ledger, Predicate<String> isWaived) {
        List<String> tables = RepairClusterSnapshot.tableNames(keyspace)
                .filter(table -> !isWaived.test(keyspace.name() + "." + table))
                .toList();
        if (tables.isEmpty()) {
            Set<Integer> running = ledger.running().keySet();
            IntStream.range(0, ledger.commands().size())
                    .filter(index -> !running.contains(index))
                    .forEach(ledger::markCompleted);
        } else if (tables.size() < keyspace.tables().size()) {
            ledger.restrictTo(tables);
        }
    }

    private Optional<LedgerPlanner> findNext(
            VerifyDatacenter step, RepairClusterSnapshot snapshot, Map<String, KeyspaceRepairProgress> progress) {
        return step.keyspaces().stream()
                .flatMap(name -> snapshot.findKeyspace(name).stream())
                .filter(keyspace -> hasReplicasToRepair(step, keyspace)
                        && !keyspace.tables().isEmpty())
                .filter(keyspace -> Optional.ofNullable(progress.get(keyspace.name() + KEY_SUFFIX))
                        .filter(KeyspaceRepairProgress::isComplete)
                        .isEmpty())
                .findFirst()
                .map(keyspace -> LedgerPlanner.forComparison(
                        snapshot,
                        keyspace,
                        snapshot.addressesIn(listDatacenters(step, keyspace)),
                        listCoordinators(snapshot),
                        PartSelection.ALL));
    }

    /** The repaired nodes coordinate, so that the commands cover all their ranges and no other. */
    private Set<String> listCoordinators(RepairClusterSnapshot snapshot) {
        return snapshot.ring().peers().stream()
                .filter(peer -> hostIds.contains(peer.hostId()))
                .map(Peer::address)
                .collect(Collectors.toSet());
    }

    /** Prefers a node that needs no repair, because the size of a nearly empty one would make the commands too large. */
    private static String selectMeasuredNode(VerifyDatacenter step, LedgerPlanner planner) {
        return planner.snapshot()
                .selectLiveNode(planner.snapshot().addressesIn(List.of(step.datacenter())).stream()
                        .sorted(Comparator.comparing(planner.coordinators()::contains))
                        .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    /** A single new replica, as {@code system_auth} has by default, can be filled only from the old ones. */
    private boolean hasReplicasToRepair(VerifyDatacenter step, Keyspace keyspace) {
        return keyspace.replication().replicasIn(step.datacenter()) > 0
                && listDatacenters(step, keyspace).stream()
                                .mapToInt(keyspace.replication()::replicasIn)
                                .sum()
                        > 1;
    }

    private Set<String> listDatacenters(VerifyDatacenter step, Keyspace keyspace) {
        return keyspacesWithSource.contains(keyspace.name())
                ? Set.of(step.source(), step.datacenter())
                : Set.of(step.datacenter());
    }

    private static String keyOf(LedgerPlanner planner) {
        return planner.keyspace().name() + KEY_SUFFIX;
    }

    double measureProgress(VerifyDatacenter step, Map<String, KeyspaceRepairProgress> progress) {
        return step.keyspaces().stream()
                .mapToDouble(keyspace -> Optional.ofNullable(progress.get(keyspace + KEY_SUFFIX))
                        .map(KeyspaceRepairProgress::fractionDone)
                        .orElse(0.0))
                .average()
                .orElse(1);
    }

    Optional<String> describeProgress(VerifyDatacenter step, Map<String, KeyspaceRepairProgress> progress) {
        return step.keyspaces().stream()
                .flatMap(keyspace -> Stream.ofNullable(progress.get(keyspace + KEY_SUFFIX))
                        .filter(repair -> !repair.isComplete())
                        .map(repair -> "Convoy first repairs " + describe(step) + " ("
                                + Math.round(100 * repair.fractionDone()) + " % of " + keyspace + ")"))
                .findFirst();
    }

    String describe(VerifyDatacenter step) {
        return "the ranges of " + Plurals.format(hostIds.size(), "node")
                + (keyspacesWithSource.isEmpty() ? " of " + step.datacenter() : "") + " that may have lacked data"
                + (keyspacesWithSource.isEmpty()
                        ? ""
                        : ", in " + step.datacenter() + " together with " + step.source() + " in "
                                + Plurals.format(keyspacesWithSource.size(), "keyspace"))
                + shortLivedTables
                        .filter(tables -> !tables.isEmpty())
                        .map(tables -> ". That can bring back deleted rows of "
                                + Texts.abbreviateList(tables, MAX_NAMED_TABLES)
                                + ", whose gc_grace_seconds is under a day")
                        .orElse("");
    }
}
