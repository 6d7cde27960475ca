package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.PossibleLoss;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The repair of new replicas that may lack much of their data, such as a replacement that has streamed from incomplete
 * neighbours. Equal quorum reads would hide that, but clients also read at {@code LOCAL_ONE}.
 *
 * @param hostIds the nodes whose ranges are repaired
 * @param keyspacesWithSource the keyspaces whose old replicas take part, because the last copy of a write may be on one of them
 */
record ReplicaRepair(Set<String> hostIds, Set<String> keyspacesWithSource) {

    private static final String KEY_SUFFIX = "/repair";

    /** Returns the repair that the losses and {@link ReplicaSizes} call for. A rollback has none, because its destination is not Convoy's copy. */
    static Optional<ReplicaRepair> plan(
            VerifyDatacenter step,
            OpenLosses losses,
            Set<String> undersizedNodes,
            UnprovenRanges unproven,
            RepairClusterSnapshot snapshot) {
        List<Keyspace> keyspaces = step.keyspaces().stream()
                .flatMap(name -> snapshot.findKeyspace(name).stream())
                .toList();
        boolean mayHaveSingleCopies = losses.affectWholeRing()
                && keyspaces.stream()
                        .anyMatch(keyspace -> haveReplicasFailedTogether(keyspace, losses.flow(), unproven));
        Set<String> hostIds = snapshot.ring().peersIn(step.datacenter()).stream()
                .map(Peer::hostId)
                .filter(hostId -> mayHaveSingleCopies
                        || undersizedNodes.contains(hostId)
                        || losses.losses().stream()
                                .anyMatch(loss -> loss.datacenter().equals(step.datacenter())
                                        && (loss.cause() == PossibleLoss.Cause.FEWER_NODES
                                                || (loss.needsRepair()
                                                        && loss.hostId().equals(hostId)))))
                .collect(Collectors.toSet());
        if (hostIds.isEmpty() || !losses.flow().destination().equals(step.datacenter())) {
            return Optional.empty();
        }
        long lostCopies = unproven.countLostStorages(step.source()) + unproven.countLostStorages(step.datacenter());
        Set<String> withSource = keyspaces.stream()
                .filter(keyspace -> mayHaveSingleCopies
                        || lostCopies >= (keyspace.replication().replicasIn(step.datacenter()) + 1) / 2)
                .map(Keyspace::name)
                .collect(Collectors.toSet());
        return Optional.of(new ReplicaRepair(hostIds, withSource));
    }

    /**
     * Old nodes that crash together can leave an acknowledged write on one replica, which a quorum read may leave out. A
     * large cluster is exempt, because each restart of a rack would cost a repair of all data.
     */
    private static boolean haveReplicasFailedTogether(Keyspace keyspace, WriteFlow flow, UnprovenRanges unproven) {
        int replicas = keyspace.replication().replicasIn(flow.origin());
        Instant provenAt = unproven.findProvenAt(flow, List.of(keyspace.name()), UnprovenRanges.Purpose.DELETION);
        return unproven.isSmallCluster()
                && replicas > 2
                && unproven.hasJointOutageAfter(provenAt, flow.origin(), (replicas + 1) / 2);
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
            Executor executor) {
        return findNext(step, snapshot, progress).flatMap(planner -> {
            RepairLedger ledger = snapshot.createLedger(
                    planner,
                    planner.keyspace().tables().size(),
                    () -> 1,
                    Optional.ofNullable(progress.get(keyOf(planner))));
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

    private Optional<LedgerPlanner> findNext(
            VerifyDatacenter step, RepairClusterSnapshot snapshot, Map<String, KeyspaceRepairProgress> progress) {
        return step.keyspaces().stream()
                .flatMap(name -> snapshot.findKeyspace(name).stream())
                .filter(keyspace -> hasReplicasToRepair(step, keyspace)
                        && !keyspace.tables().isEmpty())
                .map(keyspace -> new LedgerPlanner(
                        snapshot,
                        keyspace,
                        snapshot.addressesIn(listDatacenters(step, keyspace)),
                        snapshot.addressesIn(List.of(step.datacenter())),
                        new PartSelection(Optional.empty(), Optional.of(hostIds)),
                        Optional.empty()))
                .filter(planner -> Optional.ofNullable(progress.get(keyOf(planner)))
                        .filter(KeyspaceRepairProgress::isComplete)
                        .isEmpty())
                .findFirst();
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

    Optional<String> describeProgress(VerifyDatacenter step, Map<String, KeyspaceRepairProgress> progress) {
        return step.keyspaces().stream()
                .flatMap(keyspace -> Stream.ofNullable(progress.get(keyspace + KEY_SUFFIX))
                        .filter(repair -> !repair.isComplete())
                        .map(repair -> "Convoy first repairs " + describe(step) + " ("
                                + Math.round(100 * repair.fractionDone()) + " % of " + keyspace + ")"))
                .findFirst();
    }

    String describe(VerifyDatacenter step) {
        return "the ranges of " + Plurals.format(hostIds.size(), "node") + " of " + step.datacenter()
                + " that may have lacked data"
                + (keyspacesWithSource.isEmpty()
                        ? ""
                        : ", together with " + step.source() + " in "
                                + Plurals.format(keyspacesWithSource.size(), "keyspace"));
    }
}
