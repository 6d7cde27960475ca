package io.convoy.engine.cassandra.rebuild;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.engine.cassandra.streams.CallSchedule;
import io.convoy.engine.cassandra.streams.RebuildCall;
import io.convoy.engine.cassandra.streams.RebuildPlan;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Follows the rebuild calls of one datacenter's nodes, and starts their next ones. */
final class DatacenterCopyPoller {

    /** A call is visible as a stream within this time. */
    private static final Duration STREAM_START_TIME = Duration.ofSeconds(30);

    private final CassandraConnections connections;
    private final RebuildSettings settings;
    private final RebuildStreamThrottle streamThrottle;

    DatacenterCopyPoller(
            CassandraConnections connections, RebuildSettings settings, RebuildStreamThrottle streamThrottle) {
        this.connections = connections;
        this.settings = settings;
        this.streamThrottle = streamThrottle;
    }

    RebuildPollResult poll(
            DatacenterCopy copy,
            ClusterConnections clusterConnections,
            RebuildSnapshot snapshot,
            Set<String> liveSources,
            CallTimes times) {
        RebuildDatacenter step = copy.step();
        RebuildClusterCache cache = copy.cache();
        StepContext context = copy.context();
        Instant now = context.now();
        new RebuildRingTracker(context.notes(), context.step()).followRing(snapshot, copy.memory());
        RebuildState state = new RebuildState(
                snapshot.keyspaces(), copy.memory().get().orElse(RebuildMemory.EMPTY), snapshot.hostIds());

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
        copy.recovery().recordProgress(remainingPlan.incompleteKeyspaces());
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
