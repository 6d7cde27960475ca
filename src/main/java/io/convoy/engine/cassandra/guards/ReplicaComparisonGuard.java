package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.baseline.ComparisonBaselines;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.DatacenterDependencies;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Blocks the removal of a keyspace's replicas from a datacenter unless the remaining datacenter is known to have the
 * same data. The plan compares the rows of both datacenters, but a write may have been missed since then. The guard
 * applies both forwards and in a rollback.
 *
 * <ol>
 * <li>A node that is down cannot report lost hints, so the operator must start it or accept the loss of its writes.
 * <li>The last comparison is still valid if no leaving node was restarted and no hint was lost since it began (see
 * {@link WriteFlow}), because hints then cover every missed write. They do not cover counters, views and tables with
 * short-lived hints; for these, the leaving datacenter must also have coordinated no write since then.
 * <li>Otherwise the guard compares the keyspace again. It repeats this if the leaving datacenter may meanwhile have
 * taken writes that were missed.
 * </ol>
 *
 * <p>A baseline is the {@code HintLossSnapshot} (node start times and hint counters) from when the last comparison
 * began; messages call such snapshots "marks". An objection is a named reason not to continue, which an operator can
 * overrule by accepting the loss. {@code ProofLog} records for the run's report why each removal was allowed.
 */
@Singleton
final class ReplicaComparisonGuard implements DeletionGuard {

    private static final NoteKey<Pass> PASS_KEY = new NoteKey<>("guard-pass", Pass.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /** How often the counters are read during a comparison, to end one early that can no longer prove anything. */
    private static final Duration COUNTER_INTERVAL = Duration.ofMinutes(2);

    /**
     * The comparison that the guard is running.
     *
     * @param begun the counters at its start
     * @param checkedAt when the counters were last read
     * @param restarts how many earlier ones were abandoned
     */
    record Pass(HintLossSnapshot begun, boolean isFull, Instant checkedAt, int restarts) {}

    private final GuardClusterAccess clusterAccess;
    private final ComparisonBaselines baselines;

    ReplicaComparisonGuard(GuardClusterAccess clusterAccess, ComparisonBaselines baselines) {
        this.clusterAccess = clusterAccess;
        this.baselines = baselines;
    }

    @Override
    public Stage stage() {
        return Stage.COMPARISON;
    }

    @Override
    public Optional<StepObjection> findRisk(Step step, Position position) {
        List<ReplicaRemoval> removals = ReplicaRemoval.listPlanned(step, position);
        String keyspaces = ReplicaRemoval.joinNames(removals, ReplicaRemoval::keyspace);
        String leavingDatacenters = ReplicaRemoval.joinNames(removals, ReplicaRemoval::leavingDatacenter);
        return removals.isEmpty()
                ? Optional.empty()
                : Optional.of(DatacenterDependencies.keyspaceLoss(
                        keyspaces,
                        leavingDatacenters,
                        "Writes to " + keyspaces + " that only " + leavingDatacenters + " has."));
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        List<ReplicaRemoval> removals = ReplicaRemoval.listPending(step, position, context, clusterAccess);
        if (removals.isEmpty()) {
            return Optional.empty();
        }
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(context.cluster());
        List<Peer> downNodes = clusterAccess.listDownNodes(context.cluster(), layout.ring());
        for (ReplicaRemoval removal : removals) {
            Optional<Outcome> objection = checkRemoval(removal, layout, downNodes, context);
            if (objection.isPresent()) {
                return objection;
            }
        }
        return Optional.empty();
    }

    private Optional<Outcome> checkRemoval(
            ReplicaRemoval removal,
            GuardClusterAccess.ReplicaLayout layout,
            List<Peer> downNodes,
            StepContext context) {
        int replicas = layout.countReplicas(removal.keyspace(), removal.remainingDatacenter());
        if (removal.removesOnlyCopy(layout)) {
            return raiseObjection(
                    removal,
                    context,
                    "It has no replicas in " + removal.remainingDatacenter() + ". Add them and repair the keyspace");
        }
        List<Peer> downRemainingNodes = downNodes.stream()
                .filter(node -> node.datacenter().equals(removal.remainingDatacenter()))
                .toList();
        if (!downRemainingNodes.isEmpty()) {
            return raiseObjection(
                    removal,
                    context,
                    "Nodes that stay are down. Start or replace " + listAddresses(downRemainingNodes));
        }
        Optional<Outcome> downNodeObjection = StepObjections.raise(
                RunCode.NODES_DOWN,
                context,
                "No replica is removed while nodes are down. Start " + listAddresses(downNodes)
                        + (context.cluster().movesToKubernetes()
                                ? ". If its cass-operator is paused, send POST /api/v0/lifecycle/start to the Management API of each restarted pod"
                                : ""),
                downNodes.stream().map(ReplicaRemoval::describeNodeLoss).toList(),
                POLL_INTERVAL);
        if (downNodeObjection.isPresent()) {
            return downNodeObjection;
        }
        if (downNodes.containsAll(layout.ring().peersIn(removal.leavingDatacenter()))) {
            ProofLog.recordProof(
                    context,
                    removal,
                    "None: every node of " + removal.leavingDatacenter()
                            + " was down, and an operator accepted their loss");
            return Optional.empty();
        }
        Optional<Pass> running = context.notes().find(passKey(removal, context));
        if (running.isPresent()
                && downNodes.isEmpty()
                && context.now().isBefore(running.get().checkedAt().plus(COUNTER_INTERVAL))) {
            return compareAgain(removal, running.get(), layout, downNodes, context);
        }
        Optional<HintLossSnapshot> baseline = findBaseline(removal, downNodes, context);
        HintLossSnapshot currentSnapshot = readCurrentSnapshot(removal, layout.ring(), downNodes, context);
        boolean hasMissingHints = baseline.filter(
                        snapshot -> hasMissingHints(removal, snapshot, currentSnapshot, downNodes))
                .isPresent();
        if (baseline.isPresent()
                && !hasMissingHints
                && isComparisonValid(removal, replicas, baseline.get(), currentSnapshot, context)) {
            ProofLog.recordProof(
                    context,
                    removal,
                    "The comparison of "
                            + DurationText.formatInstant(baseline.get().at()) + " still holds by the marks"
                            + (downNodes.isEmpty() ? "" : " of all nodes but " + listAddresses(downNodes)));
            return Optional.empty();
        }
        if (downNodes.stream().anyMatch(node -> node.datacenter().equals(removal.leavingDatacenter()))) {
            return raiseObjection(
                    removal,
                    context,
                    "It has to be compared again, which needs every replica. Start " + listAddresses(downNodes)
                            + ", or use 'nodetool removenode'");
        }
        boolean isFull = hasMissingHints
                || baseline.flatMap(
                                snapshot -> removal.flow().findNodesMissingWrites(snapshot, currentSnapshot, replicas))
                        .isEmpty();
        return compareAgain(
                removal, updatePass(removal, running, isFull, currentSnapshot, context), layout, downNodes, context);
    }

    private Pass updatePass(
            ReplicaRemoval removal,
            Optional<Pass> running,
            boolean isFull,
            HintLossSnapshot current,
            StepContext context) {
        Pass previous = running.orElse(new Pass(current, isFull, context.now(), 0));
        Pass pass = new Pass(previous.begun(), previous.isFull(), context.now(), previous.restarts());
        if (!removal.flow().isUnbroken(previous.begun(), current)) {
            clusterAccess.discardComparison(removal.toComparison(previous.isFull()), context);
            pass = new Pass(current, isFull, context.now(), previous.restarts() + 1);
        }
        context.notes().put(passKey(removal, context), pass);
        return pass;
    }

    private static NoteKey<Pass> passKey(ReplicaRemoval removal, StepContext context) {
        return PASS_KEY.child(context.step(), removal.leavingDatacenter(), removal.keyspace());
    }

    /**
     * Returns whether the datacenter being removed has more undelivered hints now than when the datacenters' rows were
     * last compared. Returns false while a node is down, because hints that are merely waiting for that node also count
     * as undelivered.
     */
    private static boolean hasMissingHints(
            ReplicaRemoval removal, HintLossSnapshot baseline, HintLossSnapshot currentSnapshot, List<Peer> downNodes) {
        return downNodes.isEmpty() && currentSnapshot.hasMoreUndeliveredHints(baseline, removal.leavingDatacenter());
    }

    private boolean isComparisonValid(
            ReplicaRemoval removal,
            int replicas,
            HintLossSnapshot baseline,
            HintLossSnapshot currentSnapshot,
            StepContext context) {
        return removal.flow()
                        .findNodesMissingWrites(baseline, currentSnapshot, replicas)
                        .filter(Set::isEmpty)
                        .isPresent()
                && (removal.flow().hasNoWrites(baseline, currentSnapshot, removal.keyspace())
                        || !clusterAccess.canMissWritesUndetected(context.cluster(), removal.keyspace()));
    }

    private Optional<Outcome> compareAgain(
            ReplicaRemoval removal,
            Pass pass,
            GuardClusterAccess.ReplicaLayout layout,
            List<Peer> downNodes,
            StepContext context) {
        Outcome outcome = clusterAccess.pollComparison(removal.toComparison(pass.isFull()), context);
        if (outcome instanceof Outcome.Waiting waiting && pass.restarts() > 0) {
            return Optional.of(waiting.withProgress(waiting.progress()
                    .prependDetail("Restarted or replaced nodes have invalidated "
                            + Plurals.format(pass.restarts(), "comparison") + " of " + removal.keyspace()
                            + ". Restart no node of " + removal.leavingDatacenter() + " until this one ends")));
        }
        if (outcome instanceof Outcome.Failed failed) {
            return raiseObjection(removal, context, explainIncompleteCopy(removal, context) + failed.reason());
        }
        if (outcome instanceof Outcome.NeedsOperator) {
            return StepObjections.raise(
                    CassandraCode.TABLES_UNCOMPARABLE,
                    context,
                    "Keyspace " + removal.keyspace() + " keeps its replicas in " + removal.leavingDatacenter()
                            + " until these tables can be compared",
                    StepObjections.listIn(outcome),
                    POLL_INTERVAL);
        }
        if (!(outcome instanceof Outcome.Done done)) {
            return Optional.of(outcome);
        }
        context.notes().remove(passKey(removal, context));
        HintLossSnapshot currentSnapshot = readCurrentSnapshot(removal, layout.ring(), downNodes, context);
        int replicas = layout.countReplicas(removal.keyspace(), removal.remainingDatacenter());
        boolean isCurrent = findBaseline(removal, downNodes, context)
                .filter(baseline -> removal.flow()
                        .findRestartedQuorums(baseline, currentSnapshot, replicas)
                        .isEmpty())
                .filter(baseline -> !hasMissingHints(removal, baseline, currentSnapshot, downNodes))
                .filter(baseline -> removal.flow().hasNoWrites(baseline, currentSnapshot, removal.keyspace())
                        || isComparisonValid(removal, replicas, baseline, currentSnapshot, context))
                .isPresent();
        if (!isCurrent) {
            return Optional.of(Outcome.waiting(
                    "Keyspace " + removal.keyspace()
                            + " is compared again: during the comparison a node was restarted, a hint went missing, or a client wrote through "
                            + removal.leavingDatacenter(),
                    POLL_INTERVAL));
        }
        ProofLog.recordProof(context, removal, "Compared again. " + String.join(". ", done.evidence()));
        return Optional.empty();
    }

    /**
     * Leaves the repair to the operator. A rollback ends the schema freeze while streams may still arrive, so a repair
     * could copy the rows of a truncated table back to the old datacenter.
     */
    private String explainIncompleteCopy(ReplicaRemoval removal, StepContext context) {
        return removal.mayUndoIncompleteCopy(context.notes())
                        && findBaseline(removal, List.of(), context).isEmpty()
                ? "The rollback may have interrupted its copy. Unless one of its tables was truncated since then, run"
                        + " 'nodetool repair --full " + removal.keyspace() + "' on every node of "
                        + removal.leavingDatacenter()
                        + ". Convoy keeps comparing it. "
                : "";
    }

    private Optional<HintLossSnapshot> findBaseline(ReplicaRemoval removal, List<Peer> downNodes, StepContext context) {
        return baselines
                .findOldestBaseline(
                        context.cluster().name(), removal.initialComparison().datacenter(), Set.of(removal.keyspace()))
                // Writes leave no hints while a datacenter has no replicas, which may have been so since the backup.
                .filter(snapshot -> !RestoredRecord.invalidates(snapshot.at(), context.notes()))
                .map(snapshot -> withoutNodes(snapshot, downNodes));
    }

    /** Reads the counters of the live nodes. An unread node must count neither as one without writes nor as gone. */
    private HintLossSnapshot readCurrentSnapshot(
            ReplicaRemoval removal, Ring ring, List<Peer> downNodes, StepContext context) {
        List<String> liveAddresses = ring.peers().stream()
                .filter(node -> !downNodes.contains(node))
                .map(Peer::address)
                .toList();
        HintLossSnapshot snapshot = clusterAccess.readHintLossSnapshot(context.cluster(), liveAddresses, context.now());
        List<Peer> unreadNodes = Stream.of(removal.leavingDatacenter(), removal.remainingDatacenter())
                .flatMap(datacenter -> ring.peersIn(datacenter).stream())
                .filter(node -> !downNodes.contains(node) && !snapshot.hasNode(node.hostId()))
                .toList();
        if (!unreadNodes.isEmpty()) {
            throw new UnreachableException("The counters of hints and writes of " + listAddresses(unreadNodes)
                    + " cannot be read over JMX and CQL");
        }
        return withoutNodes(snapshot, downNodes);
    }

    private static HintLossSnapshot withoutNodes(HintLossSnapshot snapshot, List<Peer> nodes) {
        return snapshot.withoutNodes(
                nodes.stream().map(Peer::hostId).toList(),
                nodes.stream().map(Peer::address).toList());
    }

    private static Optional<Outcome> raiseObjection(ReplicaRemoval removal, StepContext context, String reason) {
        return StepObjections.raise(
                CassandraCode.REPLICAS_UNPROVEN,
                context,
                "Keyspace " + removal.keyspace() + " keeps its replicas in " + removal.leavingDatacenter() + ". "
                        + reason,
                List.of(removal.describeLoss("No valid comparison shows that there are none.")),
                POLL_INTERVAL);
    }

    private static String listAddresses(List<Peer> nodes) {
        return nodes.stream().map(Peer::address).collect(Collectors.joining(", "));
    }
}
