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
import io.convoy.migration.execution.notes.NoteKey;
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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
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
 * <li>The datacenters of one step are rebuilt side by side. They share the gaps, the throttle and the latency brake, and
 * none starts a call while another resets a keyspace.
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

    /** The progress of each datacenter but the first, whose progress is the step's memory. */
    private static final NoteKey<RebuildMemory> MEMORY_KEY = new NoteKey<>("rebuild/progress", RebuildMemory.class);

    private final CassandraConnections connections;
    private final WithdrawnReplicas withdrawnReplicas;
    private final GateHistory gates;
    private final RebuildSettings settings;
    private final RebuildStreamThrottle streamThrottle;
    private final Map<ClusterConnections, Map<String, RebuildClusterCache>> cachesByCluster =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** One datacenter's part of a poll. */
    private record Copy(
            RebuildDatacenter step,
            StepContext context,
            RebuildClusterCache cache,
            TableChangeRecovery recovery,
            StepMemory<RebuildMemory> memory) {}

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
        List<Copy> copies = List.of();
        try {
            copies = listCopies(step, context, memory);
            Outcome outcome = pollCopies(copies, context, false);
            if (!isFinal(outcome)) {
                return applyAll(copies, outcome, TableChangeRecovery::objectToRepeatedResets);
            }
            // The cached ring may be outdated. Before ending the step, confirm the outcome with a freshly read ring.
            copies.forEach(copy -> copy.cache.invalidateRing());
            Outcome confirmedOutcome = pollCopies(copies, context, true);
            if (isFinal(confirmedOutcome)) {
                streamThrottle.restoreAllSettings(context.cluster());
            }
            return applyAll(copies, confirmedOutcome, TableChangeRecovery::addEvidence) instanceof Outcome.Done done
                    ? qualifyEvidence(done, step, connections.forCluster(context.cluster()), copies.get(0).cache)
                    : confirmedOutcome;
        } catch (UnreachableException | UnreachableClusterException e) {
            return Outcome.waiting(
                    "Convoy cannot observe the cluster; its rebuilds continue meanwhile: " + e.getMessage(),
                    RETRY_INTERVAL);
        } finally {
            copies.stream().skip(1).forEach(RebuildHandler::saveMemory);
        }
    }

    private static void saveMemory(Copy copy) {
        NoteKey<RebuildMemory> key = MEMORY_KEY.child(copy.context.step());
        copy.memory.get().ifPresentOrElse(progress -> copy.context.notes().put(key, progress), () -> copy.context
                .notes()
                .remove(key));
    }

    /** A step that has lost its memory starts over in all datacenters. */
    private List<Copy> listCopies(RebuildDatacenter step, StepContext context, StepMemory<RebuildMemory> memory) {
        Map<String, RebuildClusterCache> caches = cachesByCluster.computeIfAbsent(
                connections.forCluster(context.cluster()), ignored -> new ConcurrentHashMap<>());
        List<Copy> copies = new ArrayList<>();
        for (RebuildDatacenter part : step.split().toList()) {
            StepContext own = copies.isEmpty() ? context : context.forPart(part.datacenter());
            RebuildClusterCache cache = caches.computeIfAbsent(part.datacenter(), ignored -> new RebuildClusterCache());
            copies.add(new Copy(
                    part,
                    own,
                    cache,
                    new TableChangeRecovery(connections, cache, part, own, withdrawnReplicas, gates),
                    copies.isEmpty()
                            ? memory
                            : new StepMemory<>(
                                    memory.get().flatMap(any -> context.notes().find(MEMORY_KEY.child(own.step()))))));
        }
        return copies;
    }

    private Outcome pollCopies(List<Copy> copies, StepContext context, boolean isLastCheck) {
        List<Outcome> recoveries = new ArrayList<>();
        copies.forEach(copy -> copy.recovery.advance(copy.memory, isLastCheck).ifPresent(recoveries::add));
        if (!recoveries.isEmpty()) {
            return recoveries.get(0);
        }
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        List<RebuildSnapshot> snapshots = new ArrayList<>();
        Set<String> liveSources = new HashSet<>();
        for (Copy copy : copies) {
            RebuildSnapshot snapshot = RebuildSnapshot.read(clusterConnections, copy.step, copy.cache, copy.context);
            if (snapshot.obstacle().isPresent()) {
                return Outcome.giveUp("Rebuild of " + copy.step.datacenter() + " from " + copy.step.source()
                        + " is not possible: " + snapshot.obstacle().get());
            }
            snapshots.add(snapshot);
            liveSources.addAll(snapshot.liveSources());
        }
        Map<String, Outcome> outcomes = new LinkedHashMap<>();
        long backlog = 0;
        for (int index = 0; index < copies.size(); index++) {
            Copy copy = copies.get(index);
            RebuildSnapshot snapshot = snapshots.get(index);
            CallTimes times = new CallTimes(
                    context.streams().requestStart().orElse(Duration.ZERO),
                    CallTimes.findAmpleTime(copy.step, context),
                    copy.cache.getPaxosRepairTimes(copy.step, snapshot, clusterConnections));
            RebuildPollResult result = pollRebuild(copy, clusterConnections, snapshot, liveSources, times);
            Outcome outcome = result.toOutcome(copy.step, settings, times, context.now());
            RebuildMemory progress = result.state().toMemory();
            copy.memory.set(outcome instanceof Outcome.Failed ? progress.withoutFailures() : progress);
            outcomes.put(copy.step.datacenter(), outcome);
            backlog += new RebuildProgress(
                            result.remainingPlan(),
                            snapshot,
                            result.reports().results(),
                            result.reports().failures())
                    .estimateRemainingBytes();
        }
        context.recordBacklog(backlog, CopyHistory.CopyUnit.BYTES);
        return applyAll(copies, RebuildPollResult.combine(outcomes), TableChangeRecovery::objectToSuspectTables);
    }

    private static Outcome applyAll(
            List<Copy> copies, Outcome outcome, BiFunction<TableChangeRecovery, Outcome, Outcome> change) {
        Outcome changed = outcome;
        for (Copy copy : copies) {
            changed = change.apply(copy.recovery, changed);
        }
        return changed;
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
        List<Copy> copies = listCopies(step, context, new StepMemory<>(Optional.empty()));
        try {
            List<String> targets = copies.stream()
                    .flatMap(copy -> copy.cache.getRing(clusterConnections).peersIn(copy.step.datacenter()).stream())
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
            for (Copy copy : copies) {
                copy.recovery.beginGap();
                targets.forEach(copy.cache.callSizer()::discardCall);
            }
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

    private RebuildPollResult pollRebuild(
            Copy copy,
            ClusterConnections clusterConnections,
            RebuildSnapshot snapshot,
            Set<String> liveSources,
            CallTimes times) {
        RebuildDatacenter step = copy.step;
        RebuildClusterCache cache = copy.cache;
        StepContext context = copy.context;
        Instant now = context.now();
        new RebuildRingTracker(context.notes(), context.step()).followRing(snapshot, copy.memory);
        RebuildState state = new RebuildState(
                snapshot.keyspaces(), copy.memory.get().orElse(RebuildMemory.EMPTY), snapshot.hostIds());

        RebuildPlan plan = planRemainingWork(snapshot, state);

        Set<String> activeNodes = plan.isComplete() && state.openCallsByNode().isEmpty()
                ? Set.of()
                : state.selectActiveNodes(
                        plan,
                        snapshot.liveNodes(),
                        snapshot.nodes().racks(),
                        adaptToClientLatency(step, clusterConnections, liveSources, context),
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
                        times,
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
        copy.recovery.recordProgress(remainingPlan.incompleteKeyspaces());
        context.streams().reportRunning(isStreaming(state, reports, now));
        return new RebuildPollResult(
                snapshot, state, remainingPlan, reports, cache.backlogMonitor().findBackloggedNodes(activeNodes));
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
            Set<String> liveSources,
            StepContext context) {
        AdaptiveConcurrencyLimit concurrencyLimit =
                clusterConnections.updateConcurrencyLimit(liveSources, connections.executor());
        streamThrottle.applyLimits(
                context.cluster(), context.run(), liveSources, step.bytesPerSecond(), concurrencyLimit);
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
            CallTimes times,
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
                                ? createTimedCall(step, target, times, schedule, cache.callSizer(), now)
                                : Optional.empty(),
                        now,
                        settings.pollBudget());
    }

    private static Optional<RebuildCall> createTimedCall(
            RebuildDatacenter step,
            String target,
            CallTimes times,
            CallSchedule schedule,
            CallSizer sizer,
            Instant now) {
        Duration paxosRepair =
                schedule.findKeyspaceToBegin(target).map(times::findPaxosRepair).orElse(Duration.ZERO);
        Optional<Duration> streamTime = times.findStreamTime(paxosRepair);
        long bytes = sizer.sizeNextCall(target, streamTime.orElse(Duration.ZERO), step.bytesPerSecond(), now);
        Optional<RebuildCall> call = streamTime.flatMap(any -> schedule.nextCall(target, bytes));
        call.filter(any -> paxosRepair.isZero())
                .ifPresent(started -> sizer.recordStart(started, schedule.estimateBytes(started), now));
        return call;
    }

    private static RebuildPlan planRemainingWork(RebuildSnapshot snapshot, RebuildState state) {
        return RebuildPlan.of(snapshot.keyspaces(), state.ledger(), snapshot.liveSources());
    }
}
