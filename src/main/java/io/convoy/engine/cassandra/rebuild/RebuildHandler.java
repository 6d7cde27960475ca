package io.convoy.engine.cassandra.rebuild;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.StreamPlan;
import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.streams.CallSchedule;
import io.convoy.engine.cassandra.streams.RebuildCall;
import io.convoy.engine.cassandra.streams.RebuildPlan;
import io.convoy.migration.execution.guard.GateHistory;
import io.convoy.migration.execution.notes.CopyHistory;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.notes.Tuning;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.steps.GapCheck;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Rebuilds a new datacenter from a source datacenter, so that no write that had reached a quorum is lost. A plain
 * {@code nodetool rebuild} streams each range from a single replica, which may lack such a write. This handler instead
 * makes a series of JMX {@code rebuild} calls, each naming its ranges and source nodes.
 *
 * <ol>
 * <li>The ring determines which ranges each new node owns. {@link RebuildPlan} chooses the source nodes for each range.
 * <li>{@link NodeRebuildRunner} runs each node's calls in sequence; one call streams from several sources in parallel.
 * {@link CallSchedule} chooses the calls so that no source is idle. The step's concurrency and the clients' latency
 * limit how many nodes rebuild at once.
 * <li>A call counts as done only when the node itself has recorded its ranges; see {@link RebuildCallStatus}.
 * <li>A source that goes down is excluded from the remaining work, provided that the other sources suffice. If a new
 * node goes down, the step waits for it and repeats its unfinished call.
 * <li>{@link TableChangeRecovery} has a keyspace copied again if one of its tables is truncated meanwhile, or
 * asks the operator if clients may already use the new nodes.
 * <li>Calls are sized to end before the next gap of the {@link FreezeCycle}, in which tables may be changed.
 * </ol>
 *
 * <p>Every call is safe to repeat, so Convoy may crash at any time and resume from the progress stored between polls.
 * The calls run on the nodes and are not affected by such a crash.
 *
 * <p>In the code, a <em>target</em> is the address of a new node, an <em>open</em> call is one that has started and not
 * ended, and the <em>ledger</em> records the ranges that have been streamed.
 */
@Singleton
public final class RebuildHandler implements StepHandler<RebuildDatacenter, RebuildMemory>, GapCheck {

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(3);

    /** A call is visible as a stream within this time. */
    private static final Duration STREAM_START_TIME = Duration.ofSeconds(30);

    private final CassandraConnections connections;
    private final WithdrawnReplicas withdrawnReplicas;
    private final GateHistory gates;
    private final RebuildSettings settings;
    private final RebuildStreamThrottle streamThrottle;
    private final Map<ClusterConnections, RebuildClusterCache> cachesByCluster =
            Collections.synchronizedMap(new WeakHashMap<>());

    public RebuildHandler(
            CassandraConnections connections,
            RebuildSettings settings,
            RebuildStreamThrottle streamThrottle,
            WithdrawnReplicas withdrawnReplicas,
            GateHistory gates) {
        this.gates = gates;
        this.withdrawnReplicas = withdrawnReplicas;
        this.connections = connections;
        this.settings = settings;
        this.streamThrottle = streamThrottle;
    }

    @Override
    public Outcome advance(RebuildDatacenter planned, StepContext context, StepMemory<RebuildMemory> memory) {
        RebuildDatacenter step = planned.withThrottle(Tuning.findThrottle(context.notes(), planned.bytesPerSecond()));
        try {
            ClusterConnections clusterConnections = connections.forCluster(context.cluster());
            RebuildClusterCache cache = cacheOf(clusterConnections);
            TableChangeRecovery recovery =
                    new TableChangeRecovery(connections, cache, step, context, withdrawnReplicas, gates);
            Supplier<Outcome> poll = () -> recovery.objectToSuspectTables(
                    pollRebuild(step, clusterConnections, cache, recovery, context, memory));
            Outcome outcome = recovery.advance(memory, false).orElseGet(poll);
            if (!isFinal(outcome)) {
                return recovery.objectToRepeatedResets(outcome);
            }
            // The cached ring may be outdated. Before ending the step, confirm the outcome with a freshly read ring.
            cache.invalidateRing();
            Outcome confirmedOutcome = recovery.advance(memory, true).orElseGet(poll);
            if (isFinal(confirmedOutcome)) {
                streamThrottle.restoreAllSettings(context.cluster());
            }
            return recovery.addEvidence(confirmedOutcome) instanceof Outcome.Done done
                    ? qualifyEvidence(done, step, clusterConnections, cache)
                    : confirmedOutcome;
        } catch (UnreachableException | UnreachableClusterException e) {
            return Outcome.waiting(
                    "Convoy cannot observe the cluster; its rebuilds continue meanwhile: " + e.getMessage(),
                    RETRY_INTERVAL);
        }
    }

    private RebuildClusterCache cacheOf(ClusterConnections clusterConnections) {
        return cachesByCluster.computeIfAbsent(clusterConnections, ignored -> new RebuildClusterCache());
    }

    /**
     * Asks the nodes instead of the step's memory, which lacks a call that was started just before a crash of Convoy.
     */
    @Override
    public boolean prepareGap(Step current, StepContext context) {
        if (!(current instanceof RebuildDatacenter step)) {
            return true;
        }
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        RebuildClusterCache cache = cacheOf(clusterConnections);
        try {
            List<String> targets = cache.getRing(clusterConnections).peersIn(step.datacenter()).stream()
                    .map(Peer::address)
                    .toList();
            Map<String, Boolean> isStreaming = NodeResponses.queryAll(
                            targets,
                            target -> clusterConnections.capabilities(target).readStreams().stream()
                                    .anyMatch(StreamPlan::isRunning),
                            connections.executor())
                    .results();
            if (targets.isEmpty() || isStreaming.size() < targets.size() || isStreaming.containsValue(true)) {
                return false;
            }
            new TableChangeRecovery(connections, cache, step, context, withdrawnReplicas, gates).beginGap();
            targets.forEach(cache.callSizer()::discardCall);
            return true;
        } catch (UnreachableException | UnreachableClusterException e) {
            return false;
        }
    }

    private static Outcome qualifyEvidence(
            Outcome.Done done,
            RebuildDatacenter step,
            ClusterConnections clusterConnections,
            RebuildClusterCache cache) {
        if (cache.getRing(clusterConnections).peersIn(step.datacenter()).stream()
                .allMatch(
                        peer -> clusterConnections.capabilities(peer.address()).has(NodeFeature.STREAM_HISTORY))) {
            return done;
        }
        List<String> evidence = new ArrayList<>(done.evidence());
        evidence.add(
                "This version of Cassandra keeps no record of ended streams. Which source sent a range follows from"
                        + " Convoy's own request, and assumes that no other rebuild was started on the new nodes meanwhile");
        return new Outcome.Done(evidence);
    }

    private static boolean isFinal(Outcome outcome) {
        return outcome instanceof Outcome.Done || (outcome instanceof Outcome.Failed failed && !failed.retryable());
    }

    private Outcome pollRebuild(
            RebuildDatacenter step,
            ClusterConnections clusterConnections,
            RebuildClusterCache cache,
            TableChangeRecovery recovery,
            StepContext context,
            StepMemory<RebuildMemory> memory) {
        Instant now = context.now();
        RebuildSnapshot snapshot = RebuildSnapshot.read(clusterConnections, step, cache, context);
        if (snapshot.obstacle().isPresent()) {
            return Outcome.giveUp("Rebuild of " + step.datacenter() + " from " + step.source() + " is not possible: "
                    + snapshot.obstacle().get());
        }
        new RebuildRingTracker(context.notes(), context.step()).followRing(snapshot, memory);
        RebuildState state =
                new RebuildState(snapshot.keyspaces(), memory.get().orElse(RebuildMemory.EMPTY), snapshot.hostIds());

        RebuildPlan plan = planRemainingWork(snapshot, state);
        Duration callTime = context.streams().requestStart().orElse(Duration.ZERO);
        Set<String> activeNodes = plan.isComplete() && state.openCallsByNode().isEmpty()
                ? Set.of()
                : state.selectActiveNodes(
                        plan,
                        snapshot.liveNodes(),
                        snapshot.nodes().racks(),
                        adaptToClientLatency(step, clusterConnections, snapshot, context),
                        now);
        NodeResponses<NodeRebuildRunner.NodeRebuildReport> reports = NodeResponses.queryAll(
                activeNodes,
                createNodeTask(
                        step,
                        clusterConnections,
                        cache,
                        state,
                        createSchedule(plan, state),
                        createPaxosLimiter(context, state, activeNodes),
                        callTime,
                        now),
                connections.executor());
        reports.results().forEach((target, report) -> state.applyReport(target, report, now));
        cache.callSizer()
                .retainCalls(reports.results().values().stream()
                        .flatMap(NodeRebuildRunner.NodeRebuildReport::streamUnfailedCalls)
                        .collect(Collectors.toSet()));
        boolean anyCallCompleted = reports.results().values().stream()
                .anyMatch(report -> !report.completedCalls().isEmpty());
        RebuildPlan remainingPlan = anyCallCompleted ? planRemainingWork(snapshot, state) : plan;
        recovery.recordProgress(remainingPlan.incompleteKeyspaces());
        context.recordBacklog(
                new RebuildProgress(remainingPlan, snapshot, reports.results(), reports.failures())
                        .estimateRemainingBytes(),
                CopyHistory.CopyUnit.BYTES);
        Outcome outcome = new RebuildPollResult(
                        snapshot,
                        state,
                        remainingPlan,
                        reports,
                        cache.backlogMonitor().findBackloggedNodes(activeNodes))
                .toOutcome(step, settings, now);
        memory.set(outcome instanceof Outcome.Failed ? state.toMemory().withoutFailures() : state.toMemory());
        context.streams().reportRunning(isStreaming(state, reports, now));
        return outcome;
    }

    /** The call of a node that has stopped answering does not count, so that the other nodes need not wait for it. */
    private static boolean isStreaming(
            RebuildState state, NodeResponses<NodeRebuildRunner.NodeRebuildReport> reports, Instant now) {
        return reports.results().values().stream()
                        .anyMatch(report -> report.openCall().isPresent()
                                || !report.runningStreams().isEmpty())
                || state.openCallsByNode().values().stream()
                        .anyMatch(call ->
                                call.lastProgressAt().plus(STREAM_START_TIME).isAfter(now));
    }

    /**
     * Adapts the source nodes' stream throughput to the clients' latency, and returns how many nodes may rebuild at
     * once at that latency.
     */
    private int adaptToClientLatency(
            RebuildDatacenter step,
            ClusterConnections clusterConnections,
            RebuildSnapshot snapshot,
            StepContext context) {
        AdaptiveConcurrencyLimit concurrencyLimit =
                clusterConnections.updateConcurrencyLimit(snapshot.liveSources(), connections.executor());
        streamThrottle.applyLimits(
                context.cluster(), context.run(), snapshot.liveSources(), step.bytesPerSecond(), concurrencyLimit);
        return concurrencyLimit.scaleTo(step.concurrency());
    }

    private CallSchedule createSchedule(RebuildPlan plan, RebuildState state) {
        return new CallSchedule(
                plan, state.ledger(), state.openCalls(), settings.callSize().bytes());
    }

    /**
     * A keyspace needs one Paxos repair between the change of its replication and its first stream to a node. A streamed
     * range proves that repair, and the ledger forgets the range if the node is replaced or the keyspace is reset.
     */
    private BiConsumer<RebuildCall, List<RebuildCall>> createPaxosLimiter(
            StepContext context, RebuildState state, Set<String> targets) {
        Map<String, Set<String>> repairedByNode =
                targets.stream().collect(Collectors.toMap(Function.identity(), state.ledger()::listStartedKeyspaces));
        return (call, justCompleted) -> {
            boolean isRepaired =
                    repairedByNode.getOrDefault(call.target(), Set.of()).contains(call.keyspace())
                            || justCompleted.stream().map(RebuildCall::keyspace).anyMatch(call.keyspace()::equals);
            streamThrottle.limitPaxosRepair(
                    context.cluster(), context.run(), call.target(), isRepaired ? Set.of() : Set.of(call.keyspace()));
        };
    }

    private Function<String, NodeRebuildRunner.NodeRebuildReport> createNodeTask(
            RebuildDatacenter step,
            ClusterConnections clusterConnections,
            RebuildClusterCache cache,
            RebuildState state,
            CallSchedule schedule,
            BiConsumer<RebuildCall, List<RebuildCall>> beforeCall,
            Duration callTime,
            Instant now) {
        RebuildCallTracker callTracker = cache.callTracker();
        return target -> new NodeRebuildRunner(
                        clusterConnections.storageService(target),
                        clusterConnections.capabilities(target),
                        step.source(),
                        callTracker,
                        beforeCall)
                .advance(
                        Optional.ofNullable(state.openCallsByNode().get(target)),
                        () -> state.canStartCall(target, now)
                                        && cache.backlogMonitor().canStartCall(clusterConnections.jmxNode(target), now)
                                ? createTimedCall(step, target, callTime, schedule, cache.callSizer(), now)
                                : Optional.empty(),
                        now,
                        settings.pollBudget());
    }

    private static Optional<RebuildCall> createTimedCall(
            RebuildDatacenter step,
            String target,
            Duration callTime,
            CallSchedule schedule,
            CallSizer sizer,
            Instant now) {
        long bytes = sizer.sizeNextCall(target, callTime, step.bytesPerSecond(), now);
        Optional<RebuildCall> call = callTime.isZero() ? Optional.empty() : schedule.nextCall(target, bytes);
        call.ifPresent(started -> sizer.recordStart(started, schedule.estimateBytes(started), now));
        return call;
    }

    private static RebuildPlan planRemainingWork(RebuildSnapshot snapshot, RebuildState state) {
        return RebuildPlan.of(snapshot.keyspaces(), state.ledger(), snapshot.liveSources());
    }
}
