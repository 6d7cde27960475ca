package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.ComparisonBaselines;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.notes.ImmutableNote;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps clients from being sent to a new datacenter that may have missed writes since it was compared.
 *
 * <ol>
 *   <li>Every node must report its hint counters.
 *   <li>The hints for the new datacenter must be delivered, apart from recent ones (see {@link HintBacklog}).
 *   <li>If the {@link UnprovenRanges} have ranges that are due, the proof compares the datacenters again.
 * </ol>
 *
 * <p>The start of stopped clients needs this only after a {@link DisturbedDowntime}. A rollback has only the {@link RollbackCatchUp}.
 */
@Singleton
final class MissedWritesProof implements ClientGateProof {

    static final String NAME = "missed-writes";

    private static final NoteKey<Watch> WATCH_KEY = new NoteKey<>("gate-hints", Watch.class);

    /** The time after which a hint that is neither delivered nor listed as pending counts as lost. */
    private static final Duration VANISHED_AFTER = Duration.ofMinutes(1);

    /** The wait for hints after which an operator is asked to look at their delivery. */
    private static final Duration SLOW_AFTER = Duration.ofMinutes(15);

    private final GuardClusterAccess clusterAccess;
    private final ComparisonBaselines baselines;

    /**
     * The state of the proof at one gate.
     *
     * @param reference the counters at the last poll
     * @param coveredUpTo is written only by 0.3.0, which ignored the events during the proof's comparison
     * @param recheck the comparison that is in progress
     */
    record Watch(
            HintLossSnapshot reference, HintBacklog backlog, Optional<Recheck> recheck, Optional<Instant> coveredUpTo)
            implements ImmutableNote {

        Watch(HintLossSnapshot reference, HintBacklog backlog, Optional<Recheck> recheck) {
            this(reference, backlog, recheck, Optional.empty());
        }
    }

    /** A comparison that the proof has started, with the reason for it. */
    record Recheck(List<String> keyspaces, boolean isFull, String reason) {
        Recheck {
            keyspaces = List.copyOf(keyspaces);
        }
    }

    MissedWritesProof(GuardClusterAccess clusterAccess, ComparisonBaselines baselines) {
        this.clusterAccess = clusterAccess;
        this.baselines = baselines;
    }

    @Override
    public Stage stage() {
        return Stage.COMPARISON;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean appliesTo(ClientGate gate, Position position) {
        return ClientCutover.find(position).isPresent();
    }

    @Override
    public boolean appliesToForgottenGates() {
        return true;
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        ClientCutover cutover = ClientCutover.find(position).orElseThrow();
        Optional<Watch> stored = context.notes().find(noteKey(context)).filter(watch -> !cutover.isRollback());
        // A restored rollback may have skipped the downtime's comparison, although the clients have used the new nodes.
        boolean isRestoredRollback = cutover.isRollback() && RestoredRecord.existsIn(context.notes());
        if (gate.action() == ClientGate.Action.START
                && !isRestoredRollback
                && stored.isEmpty()
                && !new DisturbedDowntime(cutover, clusterAccess, context).needsProof()) {
            return Optional.empty();
        }
        if (cutover.isRollback()) {
            return new RollbackCatchUp(cutover, clusterAccess, baselines, context).check();
        }
        Optional<Recheck> recheck = stored.flatMap(Watch::recheck);
        Optional<Outcome> comparing = recheck.flatMap(started ->
                cutover.compare(started.keyspaces(), started.isFull(), started.reason(), clusterAccess, context));
        if (comparing.isPresent()) {
            return gate.action() == ClientGate.Action.START
                    ? comparing.map(outcome -> MissedWritesWaiver.offerDuring(outcome, cutover, context))
                    : comparing;
        }
        // The end of a comparison is stored first, so that a failed read below does not repeat it.
        stored = stored.map(watch -> save(new Watch(watch.reference(), watch.backlog(), Optional.empty()), context));
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(context.cluster());
        List<String> downNodes = clusterAccess.listDownNodes(context.cluster(), layout.ring()).stream()
                .map(Peer::address)
                .toList();
        if (downNodes.size() > 1) {
            recordJointOutage(layout.ring(), downNodes, context);
        }
        if (!downNodes.isEmpty()) {
            return Optional.of(new Outcome.Blocked(
                    RunCode.NODES_DOWN,
                    "Nodes that are down may hold hints for " + cutover.destination() + ". Start "
                            + String.join(", ", downNodes) + ", or use 'nodetool removenode'",
                    ClientCutover.POLL_INTERVAL));
        }
        return checkCounters(stored, layout, cutover, context);
    }

    /** Once the nodes are back, their start times no longer tell a joint outage from a rolling restart. */
    private void recordJointOutage(Ring ring, List<String> downNodes, StepContext context) {
        List<String> liveNodes = ring.addresses().stream()
                .filter(address -> !downNodes.contains(address))
                .toList();
        if (UnprovenRanges.find(context.notes()).isPresent()) {
            UnprovenRanges.observe(
                    context.notes(),
                    clusterAccess.readHintLossSnapshot(context.cluster(), liveNodes, context.now()),
                    ring);
        }
    }

    /** An open gate already shows that no node of either datacenter is down, or is known to have lost a hint. */
    @Override
    public Optional<String> findReturnObstacle(Position position, StepContext context) {
        if (position.direction() == RunState.Direction.BACK
                || position.findClientGate().orElseThrow().action() == ClientGate.Action.START) {
            return Optional.empty();
        }
        ClientCutover back =
                new ClientCutover(ClientCutover.find(position).orElseThrow().comparison(), true);
        Ring ring = clusterAccess.readReplicaLayout(context.cluster()).ring();
        return readHints(ring, back, context).stream()
                        .allMatch(node -> node.pendingFor().isEmpty())
                ? Optional.empty()
                : Optional.of("Writes for " + back.destination() + " may still wait as hints on other nodes");
    }

    private Optional<Outcome> checkCounters(
            Optional<Watch> stored,
            GuardClusterAccess.ReplicaLayout layout,
            ClientCutover cutover,
            StepContext context) {
        Ring ring = layout.ring();
        List<GuardClusterAccess.NodeHints> hints = readHints(ring, cutover, context);
        HintLossSnapshot current =
                clusterAccess.readHintLossSnapshot(context.cluster(), ring.addresses(), context.now());
        List<String> silentNodes = ring.peers().stream()
                .filter(node -> !current.startTimes().containsKey(node.hostId()))
                .map(Peer::address)
                .toList();
        if (!silentNodes.isEmpty()) {
            return Optional.of(new Outcome.Blocked(
                    RunCode.NODES_UNREADABLE,
                    "The hint counters of " + String.join(", ", silentNodes)
                            + " cannot be read. Check that Convoy reaches their JMX and CQL ports",
                    ClientCutover.POLL_INTERVAL));
        }
        HintBacklog.Reading reading = new HintBacklog.Reading(
                hints.stream()
                        .mapToLong(GuardClusterAccess.NodeHints::totalWritten)
                        .sum(),
                countUndelivered(current, cutover),
                hints.stream().anyMatch(node -> !node.pendingFor().isEmpty()),
                context.now());
        // Only a comparison of the whole ring makes up for the hints that are still undelivered.
        HintBacklog settled = HintBacklog.startingWith(reading.undelivered(), context.now());
        Optional<Watch> known = stored.or(() -> findBaseline(cutover, context));
        if (known.isEmpty()) {
            return startRecheck("No earlier comparison covers every row", true, current, settled, cutover, context);
        }
        HintLossSnapshot reference = known.get().reference();
        UnprovenRanges unproven = UnprovenRanges.observe(context.notes(), current, ring)
                .adoptBaselines(
                        cutover.comparison(), baselines, context.cluster().name());

        HintBacklog backlog =
                known.get().backlog().plusSettled(current.countDeliveriesResetSince(reference, cutover.destination()));
        if (!unproven.isSmallCluster()) {
            // The deletion guard still counts these hints as missing.
            backlog = backlog.plusSettled(unproven.countHintsDiscardedSince(reference, cutover.destination()));
        }
        if (current.hasRestartSince(reference, cutover.destination())) {
            backlog = backlog.withoutWatermark();
        }
        backlog = backlog.update(reading);
        save(new Watch(current.withTime(unproven.observedAt()), backlog, Optional.empty()), context);
        if (!backlog.isDelivered(context.now())) {
            Duration wait = backlog.measureWait(context.now());
            if (reading.isPending() || wait.compareTo(VANISHED_AFTER) < 0) {
                return Optional.of(awaitDelivery(wait, cutover));
            }

            unproven.recordVanishedHints(cutover.origin());
            return startRecheck("Hints were written and never delivered", true, current, settled, cutover, context);
        }
        OpenLosses due = cutover.findDueLosses(unproven, layout);
        return due.isEmpty()
                ? Optional.empty()
                : startRecheck(
                        due.describe() + " since the last comparison",
                        false,
                        current.withTime(unproven.observedAt()),
                        due.affectWholeRing() ? settled : backlog,
                        cutover,
                        context);
    }

    private Optional<Watch> findBaseline(ClientCutover cutover, StepContext context) {
        return baselines
                .findOldestBaseline(
                        context.cluster().name(),
                        cutover.destination(),
                        Set.copyOf(cutover.comparison().keyspaces()))
                .map(baseline -> new Watch(
                        baseline,
                        HintBacklog.startingWith(countUndelivered(baseline, cutover), context.now()),
                        Optional.empty()));
    }

    private List<GuardClusterAccess.NodeHints> readHints(Ring ring, ClientCutover cutover, StepContext context) {
        return ring.peers().stream()
                .map(Peer::datacenter)
                .distinct()
                .filter(datacenter -> !datacenter.equals(cutover.destination()))
                .flatMap(datacenter -> clusterAccess
                        .readHints(
                                context.cluster(),
                                datacenter,
                                ring.peersIn(datacenter).stream()
                                        .map(Peer::address)
                                        .toList())
                        .values()
                        .stream())
                .toList();
    }

    private static long countUndelivered(HintLossSnapshot snapshot, ClientCutover cutover) {
        return snapshot.undelivered().orElse(Map.of()).entrySet().stream()
                .filter(datacenter -> !datacenter.getKey().equals(cutover.destination()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private static Outcome awaitDelivery(Duration wait, ClientCutover cutover) {
        String reason = "Writes for " + cutover.destination() + " still wait as hints on other nodes";
        return wait.compareTo(SLOW_AFTER) < 0
                ? Outcome.waiting(reason, ClientCutover.POLL_INTERVAL)
                : new Outcome.Blocked(
                        CassandraCode.HINTS_UNDELIVERED,
                        reason + ". Check that their delivery is not paused ('nodetool resumehandoff'), or speed it up"
                                + " with 'nodetool sethintedhandoffthrottlekb'",
                        ClientCutover.POLL_INTERVAL);
    }

    private static Optional<Outcome> startRecheck(
            String reason,
            boolean isFull,
            HintLossSnapshot current,
            HintBacklog backlog,
            ClientCutover cutover,
            StepContext context) {
        List<String> keyspaces = Stream.concat(
                        cutover.comparison().keyspaces().stream(),
                        KeyspaceCopyProof.Findings.load(cutover, context).compared().stream()
                                .sorted())
                .distinct()
                .toList();
        save(new Watch(current, backlog, Optional.of(new Recheck(keyspaces, isFull, reason))), context);
        return Optional.of(Outcome.waiting(reason + ", so the datacenters are compared", Duration.ZERO));
    }

    private static Watch save(Watch watch, StepContext context) {
        context.notes().put(noteKey(context), watch);
        return watch;
    }

    private static NoteKey<Watch> noteKey(StepContext context) {
        return WATCH_KEY.child(context.step());
    }
}
