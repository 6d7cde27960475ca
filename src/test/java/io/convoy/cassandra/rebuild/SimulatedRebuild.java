package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.streams.CallSchedule;
import io.convoy.cassandra.streams.KeyspaceToRebuild;
import io.convoy.cassandra.streams.RebuildCall;
import io.convoy.cassandra.streams.RebuildPlan;
import io.convoy.cassandra.streams.RebuildNodes;
import io.convoy.cassandra.streams.SimulatedRing;
import io.convoy.cassandra.streams.SimulatedStreams;
import io.convoy.cassandra.streams.StreamedRanges;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepMemory;
import io.convoy.execution.store.JsonStepMemory;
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

    private static final Instant BEGIN = Instant.parse("2026-01-05T00:00:00.123Z");
    private static final double SECONDS_TO_NOTICE = 6;

    private final RebuildNodes sides;
    private final Map<String, String> hostIds;
    private final Map<String, KeyspaceToRebuild> keyspaces = new HashMap<>();
    private final List<KeyspaceToRebuild> copies;
    private final SimulatedStreams streams;
    private final int nodesAtOnce;
    private Optional<String> memory = Optional.empty();

    /** The CPU time of one poll, and the size of the memory and progress that it writes. */
    record Look(double cpuMillis, int written) {}

    SimulatedRebuild(SimulatedRing ring, List<KeyspaceToRebuild> copies, double bytesPerSecond, int nodesAtOnce) {
        this.sides = ring.sides();
        this.hostIds = ring.hostIds();
        this.copies = copies;
        copies.forEach(copy -> keyspaces.put(copy.keyspace(), copy));
        this.streams = new SimulatedStreams(bytesPerSecond);
        this.nodesAtOnce = nodesAtOnce;
    }

    /** Runs the rebuild to its end without storing step memory, and returns the simulated duration in seconds. */
    double run() {
        StreamedRanges ledger = new StreamedRanges(copies);
        Map<String, RebuildCall> open = new TreeMap<>();
        RebuildPlan plan = RebuildPlan.of(copies, ledger, sides.sources());
        while (!plan.isComplete()) {
            CallSchedule schedule = new CallSchedule(
                    plan,
                    ledger,
                    open.values(),
                    RebuildSettings.DEFAULT.callSize().bytes());
            for (String target : plan.incompleteTargets()) {
                if (!open.containsKey(target) && open.size() < nodesAtOnce) {
                    schedule.nextCall(target).ifPresent(call -> {
                        open.put(target, call);
                        begin(call);
                    });
                }
            }
            streams.untilSomebodyIsDone(SECONDS_TO_NOTICE)
                    .forEach(target -> Optional.ofNullable(open.remove(target)).ifPresent(ledger::recordCompleted));
            plan = RebuildPlan.of(copies, ledger, sides.sources());
        }
        return streams.now();
    }

    /**
     * Simulates one poll of the rebuild handler.
     *
     * @param finishedNodes the nodes whose calls have ended since the last poll
     */
    Look look(Set<String> done) {
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        Instant now = BEGIN.plusSeconds((long) streams.now());
        JsonStepMemory json = new JsonStepMemory(memory);
        StepMemory<RebuildMemory> known = json.deserialize(RebuildMemory.class).orElseThrow();
        RebuildState state = new RebuildState(copies, known.get().orElse(RebuildMemory.EMPTY), hostIds);
        RebuildPlan plan = RebuildPlan.of(copies, state.ledger(), sides.sources());
        CallSchedule schedule = new CallSchedule(
                plan,
                state.ledger(),
                state.openCalls(),
                RebuildSettings.DEFAULT.callSize().bytes());
        Map<String, NodeRebuildRunner.NodeRebuildReport> reports = new HashMap<>();
        for (String target : state.selectActiveNodes(plan, sides.targets(), nodesAtOnce, now)) {
            reports.put(target, report(target, done.contains(target), state, schedule, now));
        }
        reports.forEach((target, report) -> state.applyReport(target, report, now));
        RebuildPlan left = done.isEmpty() ? plan : RebuildPlan.of(copies, state.ledger(), sides.sources());
        RebuildSnapshot scene = new RebuildSnapshot(sides, copies, sides.targets(), hostIds, Optional.empty());
        Progress progress = new RebuildProgress(left, scene, reports, Map.of()).toProgress();
        known.set(state.toMemory());
        memory = json.currentJson();
        double millis = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before) / 1e6;
        return new Look(millis, memory.orElse("").length() + progress.toString().length());
    }

    Set<String> targets() {
        return new TreeSet<>(sides.targets());
    }

    private NodeRebuildRunner.NodeRebuildReport report(
            String target, boolean ended, RebuildState state, CallSchedule schedule, Instant now) {
        Optional<OpenRebuildCall> open = Optional.ofNullable(state.openCallsByNode().get(target));
        if (open.isPresent() && !ended) {
            long received = (long) (1e6 * streams.now());
            return new NodeRebuildRunner.NodeRebuildReport(
                    open.map(call -> call.withProgress(received, () -> false, now)), List.of(), List.of(), Optional.empty());
        }
        Optional<RebuildCall> next = schedule.nextCall(target);
        next.ifPresent(this::begin);
        return new NodeRebuildRunner.NodeRebuildReport(
                next.map(call -> new OpenRebuildCall(call, now, 0, now)),
                open.map(OpenRebuildCall::call).stream().toList(),
                List.of(),
                Optional.empty());
    }

    private void begin(RebuildCall call) {
        KeyspaceToRebuild keyspace =
                Optional.ofNullable(keyspaces.get(call.keyspace())).orElseThrow();
        call.bySource()
                .forEach((source, ranges) -> streams.begin(
                        call.target(),
                        source,
                        ranges.stream().mapToDouble(keyspace::estimateRangeBytes).sum()));
    }
}
