package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.LossEvent;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.GateClosure;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps clients from being sent to a datacenter that may have missed their writes, in either direction.
 *
 * <ol>
 *   <li>Every node that may hold hints for it must answer.
 *   <li>Those hints must be delivered, apart from recent ones (see {@link HintBacklog}).
 *   <li>No pass may be due by the {@link PassRule}. The gate's question names the events that remain.
 * </ol>
 */
@Singleton
public final class MissedWritesProof implements ClientGateProof {

    static final String NAME = VerifyDatacenter.PROOF;

    private static final NoteKey<HintBacklog> BACKLOG_KEY = new NoteKey<>("hint-backlog", HintBacklog.class);

    /** The time after which a hint that is neither delivered nor listed as pending counts as lost. */
    private static final Duration VANISHED_AFTER = Duration.ofMinutes(1);

    /** The wait for hints after which an operator is asked to look at their delivery. */
    private static final Duration SLOW_AFTER = Duration.ofMinutes(15);

    private final GuardClusterAccess clusterAccess;

    MissedWritesProof(GuardClusterAccess clusterAccess) {
        this.clusterAccess = clusterAccess;
    }

    static boolean isWaived(StepContext context) {
        return StepObjections.isOverruled(context, new GateClosure(NAME, false).toObjection());
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.getSharedLayout(context);
        ClientCutover cutover = ClientCutover.find(position).orElseThrow().withLateKeyspaces(layout, context);
        boolean isStrict = PlanQueries.findPassBudget(position.plan()).isEmpty();
        boolean areClientsStopped = gate.action() == ClientGate.Action.START;
        PassRequest request =
                cutover.toRequest(isStrict ? PassRule.Occasion.STRICT_CUTOVER : PassRule.Occasion.CUTOVER);
        Passes passes = new Passes(clusterAccess, layout, position, context);
        new GateBriefing(List.of()).saveTo(context.notes(), context.step().word(), NAME);
        if (!passes.isRunning(request)) {
            // A restored rollback may have withdrawn the new replicas, behind their guards, and deleted their nodes
            // since.
            boolean isWithdrawn = cutover.isRollback()
                    && passes.planner().listKeyspaces(request).stream()
                            .allMatch(keyspace -> ClientCutover.isManaged(keyspace.name(), context));
            if (isWithdrawn || passes.losses().isOriginUnused(request)) {
                return Optional.empty();
            }
            Optional<Outcome> wait = awaitHints(cutover, passes, layout.ring(), areClientsStopped, context);
            if (wait.isPresent()) {
                return wait;
            }
        }
        if (areClientsStopped) {
            context.streams().skipGaps();
        }
        Optional<Outcome> pass = passes.advance(List.of(request));
        if (pass.isEmpty()) {
            passes.planner().describeOpenEvents(request).ifPresent(events -> new GateBriefing(
                            List.of("Since the latest pass began, " + events
                                    + ". No time is left for another, so clients of " + cutover.destination()
                                    + " can miss the writes of these events until the last pass has ended"))
                    .saveTo(context.notes(), context.step().word(), NAME));
        }
        return pass.map(outcome -> isStrict || areClientsStopped || cutover.isRollback()
                ? offerWaiver(outcome, cutover, context)
                : outcome);
    }

    /** An open gate already shows that no node of either datacenter is down. */
    @Override
    public Optional<String> findReturnObstacle(Position position, StepContext context) {
        if (position.direction() == RunState.Direction.BACK
                || position.findClientGate().orElseThrow().action() == ClientGate.Action.START) {
            return Optional.empty();
        }
        ClientCutover cutover = ClientCutover.find(position).orElseThrow();
        String origin = cutover.origin();
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(context.cluster());
        LossLog log = new LossReader(clusterAccess, layout, position, context).observe();
        if (log.hasWrittenAfter(cutover.destination(), Instant.MIN)
                && log.events().stream()
                        .anyMatch(
                                event -> event.isCounted() && event.datacenter().equals(origin))) {
            return Optional.of(
                    "Hints were dropped for a node of " + origin + ", and only a rollback pulls those writes");
        }
        List<Peer> holders = layout.ring().peers().stream()
                .filter(peer -> !peer.datacenter().equals(origin))
                .toList();
        return readHints(holders, context).stream()
                        .allMatch(node -> node.pendingFor().isEmpty())
                ? Optional.empty()
                : Optional.of("Writes for " + origin + " may still wait as hints on other nodes");
    }

    /** {@link AvailabilityProof} decides whether a node of the destination may be down. Stopped clients do not wait for idle nodes. */
    private Optional<Outcome> awaitHints(
            ClientCutover cutover, Passes passes, Ring ring, boolean areClientsStopped, StepContext context) {
        LossLog log = passes.losses().observe();
        List<Peer> down = clusterAccess.listDownNodes(context.cluster(), ring);
        List<Peer> holders = ring.peers().stream()
                .filter(peer ->
                        !peer.datacenter().equals(cutover.destination()) && !(areClientsStopped && log.isIdle(peer)))
                .toList();
        List<String> downHolders =
                holders.stream().filter(down::contains).map(Peer::address).toList();
        if (!downHolders.isEmpty()) {
            return Optional.of(new Outcome.Blocked(
                    RunCode.NODES_DOWN,
                    "Nodes that are down or cut off may hold hints for " + cutover.destination() + ". Start "
                            + String.join(", ", downHolders) + ", or restore the network"
                            + (cutover.isRollback() ? ". " + describeWaiver(cutover, context) : ""),
                    ClientCutover.POLL_INTERVAL));
        }
        List<String> silent = passes.losses().listSilentNodes().stream()
                .filter(peer -> !down.contains(peer))
                .map(Peer::address)
                .toList();
        if (!silent.isEmpty()) {
            return Optional.of(new Outcome.Blocked(
                    RunCode.NODES_UNREADABLE,
                    "The hint counters of " + String.join(", ", silent)
                            + " cannot be read. Check that Convoy reaches their JMX and CQL ports",
                    ClientCutover.POLL_INTERVAL));
        }
        List<GuardClusterAccess.NodeHints> hints = readHints(holders, context);
        List<String> downAddresses = down.stream().map(Peer::address).toList();
        // The counters cannot tell the hints that wait for a down node from the others.
        return awaitBacklog(
                new HintBacklog.Reading(
                        hints.stream()
                                .mapToLong(GuardClusterAccess.NodeHints::totalWritten)
                                .sum(),
                        down.isEmpty()
                                ? log.countOutstandingHints(datacenter -> !datacenter.equals(cutover.destination()))
                                : 0,
                        hints.stream().anyMatch(node -> !downAddresses.containsAll(node.pendingFor())),
                        context.now()),
                log,
                cutover,
                context);
    }

    private static Optional<Outcome> awaitBacklog(
            HintBacklog.Reading reading, LossLog log, ClientCutover cutover, StepContext context) {
        NoteKey<HintBacklog> key = BACKLOG_KEY.child(cutover.destination());
        // A restart resets a node's count of written hints, so that newer hints would seem to lie below the watermark.
        HintBacklog backlog = context.notes()
                .find(key)
                .filter(known -> log.streamFailures().noneMatch(event -> event.at()
                        .isAfter(known.watermarkAt().plusSeconds(1))))
                .orElse(HintBacklog.UNKNOWN)
                .update(reading);
        context.notes().put(key, backlog);
        if (backlog.isDelivered(context.now())) {
            return Optional.empty();
        }
        Duration wait = backlog.measureWait(context.now());
        if (!reading.isPending() && wait.compareTo(VANISHED_AFTER) >= 0) {
            log.record(context.notes(), LossEvent.Cause.VANISHED_HINTS, cutover.origin(), "")
                    .settleHints(context.notes(), datacenter -> !datacenter.equals(cutover.destination()));
            return Optional.empty();
        }
        String reason = "Writes for " + cutover.destination() + " still wait as hints on other nodes";
        return Optional.of(
                wait.compareTo(SLOW_AFTER) < 0
                        ? Outcome.waiting(reason, ClientCutover.POLL_INTERVAL)
                        : new Outcome.Blocked(
                                CassandraCode.HINTS_UNDELIVERED,
                                reason
                                        + ". Check that their delivery is not paused ('nodetool resumehandoff'), or speed it up with 'nodetool sethintedhandoffthrottlekb'",
                                ClientCutover.POLL_INTERVAL));
    }

    private List<GuardClusterAccess.NodeHints> readHints(List<Peer> holders, StepContext context) {
        return holders.stream()
                .collect(
                        Collectors.groupingBy(Peer::datacenter, Collectors.mapping(Peer::address, Collectors.toList())))
                .entrySet()
                .stream()
                .flatMap(datacenter ->
                        clusterAccess
                                .readHints(context.cluster(), datacenter.getKey(), datacenter.getValue())
                                .values()
                                .stream())
                .toList();
    }

    /** The outcome stays a wait, which keeps its progress and its waits for permits visible. */
    private static Outcome offerWaiver(Outcome pass, ClientCutover cutover, StepContext context) {
        String offer = describeWaiver(cutover, context);
        return pass instanceof Outcome.Waiting waiting
                ? waiting.withProgress(
                                waiting.progress().withDetail(waiting.progress().detail() + ". " + offer))
                        .addCondition(CassandraCode.RETURN_DELAYED.toCondition(offer))
                : pass;
    }

    private static String describeWaiver(ClientCutover cutover, StepContext context) {
        return "If the clients cannot wait, run 'convoy waive "
                + context.cluster().name() + " proof:" + NAME + " --reason REASON'."
                + " They can then miss writes and deletions that they made in " + cutover.origin()
                + ", until the last pass has ended";
    }
}
