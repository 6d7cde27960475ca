package io.convoy.engine.cassandra.rebuild;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.StreamPlan;
import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.streams.CallSchedule;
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
import java.util.function.BiFunction;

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

    /** The progress of each datacenter but the first, whose progress is the step's memory. */
    private static final NoteKey<RebuildMemory> MEMORY_KEY = new NoteKey<>("rebuild/progress", RebuildMemory.class);

    private final CassandraConnections connections;
    private final WithdrawnReplicas withdrawnReplicas;
    private final GateHistory gates;
    private final RebuildSettings settings;
    private final RebuildStreamThrottle streamThrottle;
    private final DatacenterCopyPoller poller;
    private final Map<ClusterConnections, Map<String, RebuildClusterCache>> cachesByCluster =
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
        this.poller = new DatacenterCopyPoller(connections, settings, streamThrottle);
    }

    @Override
    public Outcome advance(RebuildDatacenter planned, StepContext context, StepMemory<RebuildMemory> memory) {
        RebuildDatacenter step = planned.withThrottle(Tuning.findThrottle(context.notes(), planned.bytesPerSecond()));
        List<DatacenterCopy> copies = List.of();
        try {
            copies = listCopies(step, context, memory);
            Outcome outcome = pollCopies(copies, context, false);
            if (!isFinal(outcome)) {
                return applyAll(copies, outcome, TableChangeRecovery::objectToRepeatedResets);
            }
            // The cached ring may be outdated. Before ending the step, confirm the outcome with a freshly read ring.
            copies.forEach(copy -> copy.cache().invalidateRing());
            Outcome confirmedOutcome = pollCopies(copies, context, true);
            if (isFinal(confirmedOutcome)) {
                streamThrottle.restoreAllSettings(context.cluster());
            }
            return applyAll(copies, confirmedOutcome, TableChangeRecovery::addEvidence) instanceof Outcome.Done done
                    ? qualifyEvidence(
                            done,
                            step,
                            connections.forCluster(context.cluster()),
                            copies.get(0).cache())
                    : confirmedOutcome;
        } catch (UnreachableException | UnreachableClusterException e) {
            return Outcome.waiting(
                    "Convoy cannot observe the cluster; its rebuilds continue meanwhile: " + e.getMessage(),
                    RETRY_INTERVAL);
        } finally {
            copies.stream().skip(1).forEach(RebuildHandler::saveMemory);
        }
    }

    private static void saveMemory(DatacenterCopy copy) {
        NoteKey<RebuildMemory> key = MEMORY_KEY.child(copy.context().step());
        copy.memory().get().ifPresentOrElse(progress -> copy.context().notes().put(key, progress), () -> copy.context()
                .notes()
                .remove(key));
    }

    /** A step that has lost its memory starts over in all datacenters. */
    private List<DatacenterCopy> listCopies(
            RebuildDatacenter step, StepContext context, StepMemory<RebuildMemory> memory) {
        Map<String, RebuildClusterCache> caches = cachesByCluster.computeIfAbsent(
                connections.forCluster(context.cluster()), ignored -> new ConcurrentHashMap<>());
        List<DatacenterCopy> copies = new ArrayList<>();
        for (RebuildDatacenter part : step.split().toList()) {
            StepContext own = copies.isEmpty() ? context : context.forPart(part.datacenter());
            RebuildClusterCache cache = caches.computeIfAbsent(part.datacenter(), ignored -> new RebuildClusterCache());
            copies.add(new DatacenterCopy(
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

    private Outcome pollCopies(List<DatacenterCopy> copies, StepContext context, boolean isLastCheck) {
        List<Outcome> recoveries = new ArrayList<>();
        copies.forEach(
                copy -> copy.recovery().advance(copy.memory(), isLastCheck).ifPresent(recoveries::add));
        if (!recoveries.isEmpty()) {
            return recoveries.get(0);
        }
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        List<RebuildSnapshot> snapshots = new ArrayList<>();
        Set<String> liveSources = new HashSet<>();
        for (DatacenterCopy copy : copies) {
            RebuildSnapshot snapshot =
                    RebuildSnapshot.read(clusterConnections, copy.step(), copy.cache(), copy.context());
            if (snapshot.obstacle().isPresent()) {
                return Outcome.giveUp("Rebuild of " + copy.step().datacenter() + " from "
                        + copy.step().source() + " is not possible: "
                        + snapshot.obstacle().get());
            }
            snapshots.add(snapshot);
            liveSources.addAll(snapshot.liveSources());
        }
        Map<String, Outcome> outcomes = new LinkedHashMap<>();
        long backlog = 0;
        for (int index = 0; index < copies.size(); index++) {
            DatacenterCopy copy = copies.get(index);
            RebuildSnapshot snapshot = snapshots.get(index);
            CallTimes times = new CallTimes(
                    context.streams().requestStart().orElse(Duration.ZERO),
                    CallTimes.findAmpleTime(copy.step(), context),
                    copy.cache().getPaxosRepairTimes(copy.step(), snapshot, clusterConnections));
            RebuildPollResult result = poller.poll(copy, clusterConnections, snapshot, liveSources, times);
            Outcome outcome = result.toOutcome(copy.step(), settings, times, context.now());
            RebuildMemory progress = result.state().toMemory();
            copy.memory().set(outcome instanceof Outcome.Failed ? progress.withoutFailures() : progress);
            outcomes.put(copy.step().datacenter(), outcome);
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
            List<DatacenterCopy> copies, Outcome outcome, BiFunction<TableChangeRecovery, Outcome, Outcome> change) {
        Outcome changed = outcome;
        for (DatacenterCopy copy : copies) {
            changed = change.apply(copy.recovery(), changed);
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
        List<DatacenterCopy> copies = listCopies(step, context, new StepMemory<>(Optional.empty()));
        try {
            List<String> targets = copies.stream()
                    .flatMap(
                            copy -> copy
                                    .cache()
                                    .getRing(clusterConnections)
                                    .peersIn(copy.step().datacenter())
                                    .stream())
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
            for (DatacenterCopy copy : copies) {
                copy.recovery().beginGap();
                targets.forEach(copy.cache().callSizer()::discardCall);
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
}
