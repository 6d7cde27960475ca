package io.convoy.engine.cassandra.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.streams.CallSchedule;
import io.convoy.engine.cassandra.streams.DefaultSourceAssignment;
import io.convoy.engine.cassandra.streams.KeyspaceToRebuild;
import io.convoy.engine.cassandra.streams.RebuildCall;
import io.convoy.engine.cassandra.streams.RebuildNodes;
import io.convoy.engine.cassandra.streams.RebuildPlan;
import io.convoy.engine.cassandra.streams.ReplicaRing;
import io.convoy.engine.cassandra.streams.StreamedRanges;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.store.JsonNotes;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node's host id is its letter and its rack, such as {@code s1} or {@code t3}; a prime marks another machine. */
class RebuildRingTrackerTest {

    private static final List<Integer> TOKENS = List.of(0, 10, 20, 30);
    private static final String NODES = "s1 s2 s3 t1 t2 t3";

    private final RebuildRingTracker tracker = new RebuildRingTracker(JsonNotes.empty(), StepDriver.STEP);
    private final StepMemory<RebuildMemory> memory = new StepMemory<>(Optional.empty());

    /** Every range is copied, except that t3 is still streaming (0,10]. */
    @BeforeEach
    void copyNearlyEverything() {
        RebuildSnapshot snapshot = createRing(TOKENS, NODES);
        RebuildState state = follow(snapshot);
        List<TokenRange> ranges = listRanges(TOKENS);
        state.ledger().recordCompleted(new RebuildCall("t1", "orders", Map.of("s1", ranges)));
        state.ledger().recordCompleted(new RebuildCall("t2", "orders", Map.of("s2", ranges)));
        state.applyReport(
                "t3",
                new NodeRebuildRunner.NodeRebuildReport(
                        Optional.of(new OpenRebuildCall(
                                new RebuildCall("t3", "orders", Map.of("s3", ranges.subList(0, 1))),
                                Instant.EPOCH,
                                0,
                                Instant.EPOCH)),
                        List.of(new RebuildCall("t3", "orders", Map.of("s3", ranges.subList(1, 4)))),
                        List.of(),
                        Optional.empty()),
                Instant.EPOCH);
        memory.set(state.toMemory());
    }

    @Test
    void progressAndOpenCallsFollowNodesThatSwapOrChangeTheirAddresses() {
        RebuildSnapshot moved = createRing(TOKENS, "s1 s2 s3@x t1@t3 t2 t3@t1");

        assertThat(listRemaining(moved)).containsExactly("t1 {x=[(0,10]]}");
        assertThat(follow(moved).openCalls())
                .containsExactly(new RebuildCall("t1", "orders", Map.of("x", List.of(new TokenRange("0", "10")))));
    }

    @Test
    void aReplacedOldNodeRepeatsOnlyItsOpenCall() {
        RebuildSnapshot replaced = createRing(TOKENS, "s1 s2 s3' t1 t2 t3");

        assertThat(listRemaining(replaced)).containsExactly("t3 {s3'=[(0,10]]}");
        assertThat(follow(replaced).openCalls()).isEmpty();
    }

    @Test
    void aNewNodeThatIsReplacedAtItsAddressStreamsEverythingAgain() {
        assertThat(listRemaining(createRing(TOKENS, "s1 s2 s3 t1'@t1 t2 t3")))
                .containsExactly("t1 {s1=[(0,10], (10,20], (20,30], (30,0]]}", "t3 {s3=[(0,10]]}");
    }

    @Test
    void thePartsOfASplitRangeKeepItsProgress() {
        assertThat(listRemaining(createRing(List.of(-5, 0, 5, 10, 15, 20, 30, 35), NODES)))
                .containsExactly("t3 {s3=[(0,5], (5,10]]}");
    }

    @Test
    void aMergedRangeCountsOnlyIfAllItsPartsWereStreamed() {
        assertThat(listRemaining(createRing(List.of(20, 30), NODES))).containsExactly("t3 {s3=[(30,20]]}");
    }

    @Test
    void readsDoNotCountForSourcesWhosePredecessorIsUnclear() {
        assertThat(listRemaining(createRing(TOKENS, "s1' s2' s3 t1 t2 t3"))).hasSize(3);
    }

    @Test
    void aKeyspaceThatWasResetStaysWithoutProgress() {
        memory.set(memory.get().orElseThrow().withoutProgressOf("orders"));

        assertThat(listRemaining(createRing(TOKENS, "s1@x s2 s3 t1 t2 t3")))
                .hasSize(3)
                .allMatch(call -> call.contains("(30,0]"));
    }

    private RebuildState follow(RebuildSnapshot snapshot) {
        tracker.followRing(snapshot, memory);
        return new RebuildState(snapshot.keyspaces(), memory.get().orElse(RebuildMemory.EMPTY), snapshot.hostIds());
    }

    private List<String> listRemaining(RebuildSnapshot snapshot) {
        StreamedRanges ledger = follow(snapshot).ledger();
        RebuildPlan plan = RebuildPlan.of(snapshot.keyspaces(), ledger, snapshot.liveSources());
        CallSchedule schedule = new CallSchedule(plan, ledger, List.of(), Long.MAX_VALUE);
        return plan.incompleteTargets().stream()
                .map(target -> target + " "
                        + schedule.nextCall(target, Long.MAX_VALUE)
                                .orElseThrow()
                                .bySource())
                .toList();
    }

    /** Creates a ring in which each node has every range. A node is written as HOST_ID or HOST_ID@ADDRESS. */
    private static RebuildSnapshot createRing(List<Integer> tokens, String members) {
        Map<String, String> hostIds = new LinkedHashMap<>();
        Stream.of(members.split(" "))
                .forEach(node -> hostIds.put(node.replaceAll(".*@", ""), node.replaceAll("@.*", "")));
        Map<String, String> targets = com.google.common.collect.Maps.filterValues(hostIds, id -> id.startsWith("t"));
        RebuildNodes nodes = new RebuildNodes(
                com.google.common.collect.Maps.filterValues(hostIds, id -> id.startsWith("s"))
                        .keySet(),
                targets.keySet(),
                com.google.common.collect.Maps.transformValues(hostIds, id -> id.substring(1, 2)));
        ReplicaRing ring = new ReplicaRing(
                3,
                3,
                listRanges(tokens).stream()
                        .map(range -> new OwnedRange(range, List.copyOf(hostIds.keySet())))
                        .toList());
        return new RebuildSnapshot(
                nodes,
                List.of(new KeyspaceToRebuild("orders", new DefaultSourceAssignment(ring, nodes), 100)),
                hostIds.keySet(),
                targets,
                hostIds,
                Optional.empty());
    }

    private static List<TokenRange> listRanges(List<Integer> tokens) {
        return IntStream.range(0, tokens.size())
                .mapToObj(index -> new TokenRange(
                        tokens.get(index).toString(),
                        tokens.get((index + 1) % tokens.size()).toString()))
                .toList();
    }
}
