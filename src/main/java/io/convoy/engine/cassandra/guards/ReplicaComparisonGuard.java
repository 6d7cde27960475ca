package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.baseline.ComparisonBaselines;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.baseline.WriteFlow;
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
 * <li>The last comparison is still valid if the keyspace has no {@link UnprovenRanges}, because
 * hints then cover every missed write. They do not cover counters, views and tables with
 * short-lived hints; for these, the leaving datacenter must also have coordinated no write since then.
 * <li>Otherwise the guard compares the keyspace again. The comparison keeps its progress through restarts, and
 * is followed by another for the ranges that have become unproven meanwhile.
 * </ol>
 *
 * <p>A baseline is the {@code HintLossSnapshot} (node start times and hint counters) from when the last comparison
 * began; messages call such snapshots "marks". An objection is a named reason not to continue, which an operator can
 * overrule by accepting the loss. {@code ProofLog} records for the run's report why each removal was allowed.
 */
@Singleton
final class ReplicaComparisonGuard implements DeletionGuard {

    private static final NoteKey<Pass> PASS_KEY = new NoteKey<>("guard-comparison", Pass.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /** How often the counters are read during a comparison, which tells one outage from the next. */
    private static final Duration COUNTER_INTERVAL = Duration.ofMinutes(2);

    /**
     * The comparison that the guard is running.
     *
     * @param checkedAt when the counters were last read
     */
    record Pass(Instant startedAt, boolean isFull, Instant checkedAt) {}

    /**
     * What one reading shows about a keyspace.
     *
     * @param due the losses that call for a comparison
     * @param excused the losses that do not repeat a large cluster's last comparison
     * @param hasNoWrites whether the leaving datacenter has coordinated no write since the baseline
     */
    private record Findings(
            UnprovenRanges unproven,
            Optional<HintLossSnapshot> baseline,
            OpenLosses due,
            OpenLosses excused,
            boolean hasMissingHints,
            boolean hasNoWrites) {

        boolean needFullPass() {
            return baseline.isEmpty()
                    || hasMissingHints
                    || due.affectWholeRing()
                    || !due.selectDueForClients(unproven.isSmallCluster()).equals(due);
        }

        String describeExcused() {
            return excused.isEmpty()
                    ? ""
                    : ". " + excused.describe() + " during that comparison, which was too long to repeat";
        }
    }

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
                "No replica is removed while nodes are down. Start " + listAddresses(downNodes),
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
        Findings findings = examine(removal, layout, downNodes, running, context);
        if (isComparisonValid(removal, findings, context)) {
            ProofLog.recordProof(
                    context,
                    removal,
                    "The comparison of "
                            + DurationText.formatInstant(
                                    findings.baseline().orElseThrow().at()) + " still holds by the marks"
                            + (downNodes.isEmpty() ? "" : " of all nodes but " + listAddresses(downNodes))
                            + findings.describeExcused());
            return Optional.empty();
        }
        if (downNodes.stream().anyMatch(node -> node.datacenter().equals(removal.leavingDatacenter()))) {
            return raiseObjection(
                    removal,
                    context,
                    "It has to be compared again, which needs every replica. Start " + listAddresses(downNodes)
                            + ", or use 'nodetool removenode'");
        }
        Optional<Instant> startedAt =
                context.notes().find(passKey(removal, context)).map(Pass::startedAt);
        if (startedAt.isEmpty() && findings.hasMissingHints()) {
            findings.unproven().recordVanishedHints(removal.leavingDatacenter());
        }
        Pass pass =
                new Pass(startedAt.orElse(findings.unproven().observedAt()), findings.needFullPass(), context.now());
        context.notes().put(passKey(removal, context), pass);
        return compareAgain(removal, pass, layout, downNodes, context);
    }

    /** Adds a reading to the record. The nodes that are down are left out, because an operator has accepted their loss. */
    private Findings examine(
            ReplicaRemoval removal,
            GuardClusterAccess.ReplicaLayout layout,
            List<Peer> downNodes,
            Optional<Pass> running,
            StepContext context) {
        WriteFlow flow = removal.flow();
        String keyspace = removal.keyspace();
        Set<Integer> replicas = Set.of(layout.countReplicas(keyspace, removal.remainingDatacenter()));
        Optional<HintLossSnapshot> baseline = findBaseline(removal, downNodes, context);
        HintLossSnapshot reading = readCurrentSnapshot(removal, layout.ring(), downNodes, context);
        HintLossSnapshot current = withoutNodes(reading, downNodes);
        UnprovenRanges unproven = UnprovenRanges.observe(context.notes(), reading, layout.ring())
                .adoptBaselines(
                        removal.toComparison(false),
                        baselines,
                        context.cluster().name());
        boolean hasPassEnded = baseline.isPresent()
                && running.filter(pass -> !baseline.get().at().isBefore(pass.startedAt()))
                        .isPresent();
        if (hasPassEnded) {
            unproven.recordFinalPass(flow, keyspace, running.orElseThrow().startedAt());
            context.notes().remove(passKey(removal, context));
        }
        boolean hasNoWrites = baseline.filter(earlier -> flow.hasNoWrites(earlier, current, keyspace)
                        || (NodeHintCounts.isClientKeyspace(keyspace)
                                && unproven.isIdleSince(flow.origin(), earlier.at())))
                .isPresent();
        OpenLosses losses = unproven.findLosses(flow, List.of(keyspace), replicas, UnprovenRanges.Purpose.DELETION)
                .filter(loss ->
                        downNodes.stream().noneMatch(node -> node.hostId().equals(loss.hostId())))
                .filter(loss -> !(hasPassEnded && hasNoWrites && loss.affectsOnlyNewWrites()));

        return new Findings(
                unproven,
                baseline,
                losses,
                unproven.findExcused(flow, keyspace, replicas),
                baseline.filter(earlier -> hasMissingHints(removal, earlier, current, downNodes))
                        .isPresent(),
                hasNoWrites);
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

    private boolean isComparisonValid(ReplicaRemoval removal, Findings findings, StepContext context) {
        return findings.baseline().isPresent()
                && !findings.hasMissingHints()
                && findings.due().isEmpty()
                && (findings.hasNoWrites()
                        || !clusterAccess.canMissWritesUndetected(context.cluster(), removal.keyspace()));
    }

    private Optional<Outcome> compareAgain(
            ReplicaRemoval removal,
            Pass pass,
            GuardClusterAccess.ReplicaLayout layout,
            List<Peer> downNodes,
            StepContext context) {
        Outcome outcome = clusterAccess.pollComparison(removal.toComparison(pass.isFull()), context);
        if (outcome instanceof Outcome.Failed failed) {
            return raiseObjection(
                    removal, context, explainIncompleteCopy(removal, layout.ring(), context) + failed.reason());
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
        // If this reading fails, the next poll must repeat it instead of starting another comparison.
        context.notes().put(passKey(removal, context), new Pass(pass.startedAt(), pass.isFull(), Instant.EPOCH));
        Findings findings = examine(removal, layout, downNodes, Optional.of(pass), context);
        context.notes().remove(passKey(removal, context));
        if (!isComparisonValid(removal, findings, context)) {
            return Optional.of(Outcome.waiting(
                    "Keyspace " + removal.keyspace()
                            + " is compared again: during the comparison a node was restarted, a hint went missing, or a client wrote through "
                            + removal.leavingDatacenter(),
                    POLL_INTERVAL));
        }
        ProofLog.recordProof(
                context, removal, "Compared again. " + String.join(". ", done.evidence()) + findings.describeExcused());
        return Optional.empty();
    }

    /**
     * Leaves the repair to the operator. A rollback ends the schema freeze while streams may still arrive, so a repair
     * could copy the rows of a truncated table back to the old datacenter.
     */
    private String explainIncompleteCopy(ReplicaRemoval removal, Ring ring, StepContext context) {
        if (!removal.isRollback() || findBaseline(removal, List.of(), context).isPresent()) {
            return "";
        }
        String remedy = clusterAccess.hasTruncatedTable(
                        context.cluster(), removal.keyspace(), ring.peersIn(removal.leavingDatacenter()))
                ? "Repair only the tables whose rows differ: a repair of the whole keyspace could bring truncated rows back"
                : "Unless one of its tables was truncated since then, run 'nodetool repair --full " + removal.keyspace()
                        + "' on every node of " + removal.leavingDatacenter();
        return "The rollback may have interrupted its copy. " + remedy + ". Convoy keeps comparing it. ";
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
        return snapshot;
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
