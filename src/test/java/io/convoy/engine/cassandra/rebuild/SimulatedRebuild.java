package io.convoy.engine.cassandra.rebuild;

import io.convoy.engine.cassandra.streams.CallSchedule;
import io.convoy.engine.cassandra.streams.KeyspaceToRebuild;
import io.convoy.engine.cassandra.streams.RebuildCall;
import io.convoy.engine.cassandra.streams.RebuildNodes;
import io.convoy.engine.cassandra.streams.RebuildPlan;
import io.convoy.engine.cassandra.streams.SimulatedRing;
import io.convoy.engine.cassandra.streams.SimulatedStreams;
import io.convoy.engine.cassandra.streams.StreamedRanges;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.store.JsonStepMemory;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Simulates a rebuild without nodes. Polling, planning and step memory use Convoy's real code; only the streams are
 * simulated.
 */
final class SimulatedRebuild {

    private static final Instant START_TIME = Instant.parse("2026-01-05T00:00:00.123Z");
    private static final double SECONDS_TO_NOTICE = 6;

    private final RebuildNodes rebuildNodes;
    private final Map<String, String> hostIds;
    private final Map<String, KeyspaceToRebuild> keyspaces = new HashMap<>();
    private final List<KeyspaceToRebuild> keyspacesToRebuild;
    private final SimulatedStreams streams;
    private final int maxConcurrentNodes;
    private Optional<String> storedMemory = Optional.empty();

    /** The CPU time of one poll, and the size of the memory and progress that it writes. */
    record PollCost(double cpuMillis, int bytesWritten) {}

    SimulatedRebuild(
            SimulatedRing ring,
            List<KeyspaceToRebuild> keyspacesToRebuild,
            double bytesPerSecond,
            int maxConcurrentNodes) {
        this.rebuildNodes = ring.rebuildNodes();
        this.hostIds = ring.hostIds();
        this.keyspacesToRebuild = keyspacesToRebuild;
        keyspacesToRebuild.forEach(keyspace -> keyspaces.put(keyspace.keyspace(), keyspace));
        this.streams = new SimulatedStreams(bytesPerSecond);
        this.maxConcurrentNodes = maxConcurrentNodes;
    }

    /** Runs the rebuild to its end without storing step memory, and returns the simulated duration in seconds. */
    double runToCompletion() {
        StreamedRanges ledger = new StreamedRanges(keyspacesToRebuild);
        Map<String, RebuildCall> openCalls = new TreeMap<>();
        RebuildPlan plan = RebuildPlan.of(keyspacesToRebuild, ledger, rebuildNodes.sources());
        while (!plan.isComplete()) {
            CallSchedule schedule = new CallSchedule(
                    plan,
                    ledger,
                    openCalls.values(),
                    RebuildSettings.DEFAULT.callSize().bytes());
            for (String target : plan.incompleteTargets()) {
                if (!openCalls.containsKey(target) && openCalls.size() < maxConcurrentNodes) {
                    schedule.nextCall(target, Long.MAX_VALUE).ifPresent(call -> {
                        openCalls.put(target, call);
                        beginStreams(call);
                    });
                }
            }
            streams.advanceUntilNodeFinishes(SECONDS_TO_NOTICE)
                    .forEach(target ->
                            Optional.ofNullable(openCalls.remove(target)).ifPresent(ledger::recordCompleted));
            plan = RebuildPlan.of(keyspacesToRebuild, ledger, rebuildNodes.sources());
        }
        return streams.now();
    }

    /**
     * Simulates one poll of the rebuild handler.
     *
     * @param finishedNodes the nodes whose calls have ended since the last poll
     */
    PollCost poll(Set<String> finishedNodes) {
        long cpuNanosBefore = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        Instant now = START_TIME.plusSeconds((long) streams.now());
        JsonStepMemory json = new JsonStepMemory(storedMemory);
        StepMemory<RebuildMemory> stepMemory =
                json.deserialize(RebuildMemory.class).orElseThrow();
        RebuildState state =
                new RebuildState(keyspacesToRebuild, stepMemory.get().orElse(RebuildMemory.EMPTY), hostIds);
        RebuildPlan plan = RebuildPlan.of(keyspacesToRebuild, state.ledger(), rebuildNodes.sources());
        CallSchedule schedule = new CallSchedule(
                plan,
                state.ledger(),
                state.openCalls(),
                RebuildSettings.DEFAULT.callSize().bytes());
        Map<String, NodeRebuildRunner.NodeRebuildReport> reports = new HashMap<>();
        for (String target :
                state.selectActiveNodes(plan, rebuildNodes.targets(), rebuildNodes.racks(), maxConcurrentNodes, now)) {
            reports.put(target, simulateNodeReport(target, finishedNodes.contains(target), state, schedule, now));
        }
        reports.forEach((target, report) -> state.applyReport(target, report, now));
        RebuildPlan remainingPlan = finishedNodes.isEmpty()
                ? plan
                : RebuildPlan.of(keyspacesToRebuild, state.ledger(), rebuildNodes.sources());
        RebuildSnapshot snapshot = new RebuildSnapshot(
                rebuildNodes, keyspacesToRebuild, rebuildNodes.targets(), hostIds, hostIds, Optional.empty());
        Progress progress = new RebuildProgress(remainingPlan, snapshot, reports, Map.of()).toProgress();
        stepMemory.set(state.toMemory());
        storedMemory = json.currentJson();
        double millis = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cpuNanosBefore) / 1e6;
        return new PollCost(
                millis, storedMemory.orElse("").length() + progress.toString().length());
    }

    Set<String> targets() {
        return new TreeSet<>(rebuildNodes.targets());
    }

    private NodeRebuildRunner.NodeRebuildReport simulateNodeReport(
            String target, boolean hasEnded, RebuildState state, CallSchedule schedule, Instant now) {
        Optional<OpenRebuildCall> openCall =
                Optional.ofNullable(state.openCallsByNode().get(target));
        if (openCall.isPresent() && !hasEnded) {
            long bytesReceived = (long) (1e6 * streams.now());
            return new NodeRebuildRunner.NodeRebuildReport(
                    openCall.map(call -> call.withProgress(bytesReceived, () -> false, now)),
                    List.of(),
                    List.of(),
                    Optional.empty());
        }
        Optional<RebuildCall> nextCall = schedule.nextCall(target, Long.MAX_VALUE);
        nextCall.ifPresent(this::beginStreams);
        return new NodeRebuildRunner.NodeRebuildReport(
                nextCall.map(call -> new OpenRebuildCall(call, now, 0, now)),
                openCall.map(OpenRebuildCall::call).stream().toList(),
                List.of(),
                Optional.empty());
    }

    private void beginStreams(RebuildCall call) {
        KeyspaceToRebuild keyspace =
                Optional.ofNullable(keyspaces.get(call.keyspace())).orElseThrow();
        call.bySource()
                .forEach((source, ranges) -> streams.beginStream(
                        call.target(),
                        source,
                        ranges.stream()
                                .mapToDouble(keyspace::estimateRangeBytes)
                                .sum()));
    }
}
