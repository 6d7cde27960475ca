package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.link.NodeTrouble;
import io.convoy.cassandra.streams.KeyspaceCopy;
import io.convoy.cassandra.streams.RebuildCall;
import io.convoy.cassandra.streams.RebuildPlan;
import io.convoy.cassandra.streams.StreamedRanges;
import io.convoy.cassandra.streams.WrittenRanges;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The mutable state of a datacenter rebuild during one poll. It combines the step memory of the current nodes with
 * their latest reports.
 */
final class RebuildState {

    private final StreamedRanges ledger;
    private final Map<String, String> hostIds;
    private final Map<String, OpenCall> open = new TreeMap<>();
    private final Map<String, NodeTrouble> troubles;

    /**
     * Restores the state from the step memory.
     *
     * @param hostIds the host ids of the new nodes, by address; stored state of any other node is discarded
     */
    RebuildState(List<KeyspaceCopy> keyspaces, RebuildMemory memory, Map<String, String> hostIds) {
        WrittenRanges written = memory.ranges().orElseGet(() -> new WrittenRanges(Map.of(), Map.of()));
        this.ledger = StreamedRanges.read(keyspaces, written, hostIds);
        this.hostIds = hostIds;
        this.troubles = new HashMap<>(memory.troubles());
        memory.streamed().stream()
                .filter(old -> old.hostId().equals(hostIds.get(old.target())))
                .forEach(this::takeOver);
        memory.calls().orElse(List.of()).forEach(call -> ledger.call(
                        call.target(), call.keyspace(), call.reads(), written)
                .ifPresent(made ->
                        open.put(call.target(), new OpenCall(made, call.cleared(), call.received(), call.moved()))));
        troubles.keySet().retainAll(hostIds.keySet());
        open.keySet().retainAll(hostIds.keySet());
    }

    private void takeOver(RebuildMemory.Streamed old) {
        old.keyspaces()
                .forEach(keyspace -> ledger.done(old.target(), keyspace, old.source(), old.ring(), old.ranges()));
    }

    StreamedRanges ledger() {
        return ledger;
    }

    Map<String, OpenCall> open() {
        return Map.copyOf(open);
    }

    List<RebuildCall> openCalls() {
        return open.values().stream().map(OpenCall::call).toList();
    }

    NodeTrouble trouble(String target) {
        return troubles.getOrDefault(target, NodeTrouble.NONE);
    }

    /**
     * Selects the nodes to poll: all nodes with an open call, plus further incomplete nodes until {@code
     * maxActiveNodes} live nodes are working.
     */
    Set<String> busy(RebuildPlan plan, Set<String> live, int most, Instant now) {
        Set<String> busy = new TreeSet<>(open.keySet());
        for (String target : plan.incomplete()) {
            long working = busy.stream().filter(live::contains).count();
            if (working < most && live.contains(target) && mayBegin(target, now)) {
                busy.add(target);
            }
        }
        return busy;
    }

    /** Returns whether the node may start another call. It may not during the backoff after a failed call. */
    boolean mayBegin(String target, Instant now) {
        return !trouble(target).again().isAfter(now);
    }

    void learn(String target, NodeRebuild.Report report, Instant now) {
        report.done().forEach(ledger::done);
        open.remove(target);
        report.open().ifPresent(call -> open.put(target, call));
        if (!report.done().isEmpty()) {
            troubles.remove(target);
        }
        report.failure().ifPresent(why -> troubles.put(target, trouble(target).and(why, now)));
    }

    RebuildMemory memory() {
        return new RebuildMemory(
                List.of(),
                troubles,
                java.util.Optional.of(ledger.written(hostIds)),
                java.util.Optional.of(open.values().stream().map(this::written).toList()));
    }

    private RebuildMemory.Call written(OpenCall open) {
        RebuildCall call = open.call();
        return new RebuildMemory.Call(
                call.target(), call.keyspace(), ledger.written(call), open.cleared(), open.received(), open.moved());
    }
}
