package io.convoy.engine.cassandra.streams;

import static io.convoy.engine.cassandra.streams.SampleRebuildKeyspaces.SOURCES;
import static io.convoy.engine.cassandra.streams.SampleRebuildKeyspaces.TARGETS;
import static io.convoy.engine.cassandra.streams.SampleRebuildKeyspaces.keyspaceToRebuild;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RebuildPlanTest {

    private static final Map<String, String> HOST_IDS = Map.of("t1", "h1", "t2", "h2", "t3", "h3");
    private static final Set<String> ALL_UP = Set.copyOf(SOURCES);
    private static final long NO_LIMIT = Long.MAX_VALUE;

    @Test
    void withOneRackEachANodeMakesOneCallPerKeyspace() {
        List<KeyspaceToRebuild> orders = List.of(keyspaceToRebuild("orders", 24, 0));

        Map<String, List<RebuildCall>> calls = calls(orders, new StreamedRanges(orders), ALL_UP, NO_LIMIT);

        assertThat(calls.keySet()).containsExactlyElementsOf(TARGETS);
        calls.forEach((target, ofTarget) -> assertThat(ofTarget)
                .singleElement()
                .satisfies(call -> assertThat(call.sources()).containsExactly(target.replace('t', 's')))
                .satisfies(call -> assertThat(call.ranges()).hasSize(24)));
    }

    @Test
    void aCallDoesNotExceedTheByteLimit() {
        List<KeyspaceToRebuild> orders = List.of(keyspaceToRebuild("orders", 24, 0));

        List<RebuildCall> calls =
                calls(orders, new StreamedRanges(orders), ALL_UP, 1_000).getOrDefault("t1", List.of());

        assertThat(calls).extracting(call -> call.ranges().size()).containsExactly(10, 10, 4);
    }

    @Test
    void completedRangesAreNotPlannedAgainAndTheResultIsComplete() {
        List<KeyspaceToRebuild> orders = List.of(keyspaceToRebuild("orders", 24, 0));
        StreamedRanges ledger = new StreamedRanges(orders);
        int calls = 0;
        RebuildPlan plan = RebuildPlan.of(orders, ledger, ALL_UP);
        while (!plan.isComplete()) {
            String target = plan.incompleteTargets().iterator().next();
            ledger.recordCompleted(new CallSchedule(plan, ledger, List.of(), 700)
                    .nextCall(target, Long.MAX_VALUE)
                    .orElseThrow());
            calls++;
            plan = RebuildPlan.of(orders, ledger, ALL_UP);
        }

        assertThat(calls).isEqualTo(3 * 4);
    }

    @Test
    void whenASourceGoesDownTheRestIsReadFromOthersAndTheCoverHolds() {
        KeyspaceToRebuild orders = keyspaceToRebuild("orders", 24, 0);
        StreamedRanges ledger = new StreamedRanges(List.of(orders));
        Map<String, Map<TokenRange, Set<String>>> reads = new TreeMap<>();
        calls(List.of(orders), ledger, ALL_UP, 1_000).values().forEach(calls -> {
            ledger.recordCompleted(calls.get(0));
            note(calls.get(0), reads);
        });

        Map<String, List<RebuildCall>> after = calls(List.of(orders), ledger, Set.of("s1", "s3"), 1_000);

        after.values().forEach(calls -> calls.forEach(call -> note(call, reads)));
        assertThat(RebuildPlan.of(List.of(orders), ledger, Set.of("s1", "s3")).uncoveredRanges())
                .isEmpty();
        assertThat(after.values().stream().flatMap(List::stream))
                .noneMatch(call -> call.sources().contains("s2"));
        for (OwnedRange owned : orders.defaultAssignment().ranges()) {
            Map<String, Set<String>> ofRange = TARGETS.stream()
                    .collect(Collectors.toMap(target -> target, target -> reads.getOrDefault(target, Map.of())
                            .getOrDefault(owned.range(), Set.of())));
            assertThat(orders.defaultAssignment()
                            .ring()
                            .createQuorumCover(owned, SampleRebuildKeyspaces.rebuildNodes())
                            .isSatisfiedBy(ofRange))
                    .isTrue();
        }
    }

    @Test
    void keptChoicesGiveTheSameCallsAsAPlanFromScratch() {
        List<KeyspaceToRebuild> orders = List.of(keyspaceToRebuild("orders", 24, 0));
        List<Set<String>> liveSets = List.of(Set.of("s1", "s3"), Set.of("s1", "s2"), Set.of("s1"), ALL_UP);
        Random random = new Random(1);
        StreamedRanges ledger = new StreamedRanges(orders);
        for (int poll = 0; poll < 200; poll++) {
            Set<String> live = liveSets.get(poll / 5 % liveSets.size());
            List<KeyspaceToRebuild> fresh = List.of(keyspaceToRebuild("orders", 24, 0));

            Map<String, List<RebuildCall>> calls = calls(orders, ledger, live, 300);

            assertThat(calls)
                    .isEqualTo(calls(
                            fresh, StreamedRanges.restore(fresh, ledger.toStored(HOST_IDS), HOST_IDS), live, 300));
            calls.getOrDefault(TARGETS.get(random.nextInt(3)), List.of()).stream()
                    .limit(1)
                    .forEach(ledger::recordCompleted);
            if (poll % 37 == 36) {
                ledger = new StreamedRanges(orders);
            }
        }
    }

    @Test
    void withTwoSourcesDownItWaitsForThem() {
        List<KeyspaceToRebuild> orders = List.of(keyspaceToRebuild("orders", 3, 0));

        RebuildPlan plan = RebuildPlan.of(orders, new StreamedRanges(orders), Set.of("s1"));

        assertThat(plan.uncoveredRanges()).hasSize(3).allSatisfy(uncovered -> assertThat(uncovered.downSources())
                .containsExactly("s2", "s3"));
        assertThat(plan.isComplete()).isFalse();
    }

    @Test
    void theLedgerSurvivesSerialization() {
        List<KeyspaceToRebuild> orders = List.of(keyspaceToRebuild("orders", 24, 0), keyspaceToRebuild("carts", 24, 0));
        StreamedRanges ledger = new StreamedRanges(orders);
        calls(orders, ledger, ALL_UP, 1_000)
                .getOrDefault("t2", List.of())
                .subList(0, 4)
                .forEach(ledger::recordCompleted);
        calls(orders, ledger, Set.of("s1", "s2"), 1_000)
                .getOrDefault("t3", List.of())
                .subList(0, 1)
                .forEach(ledger::recordCompleted);

        StreamedRanges again = StreamedRanges.restore(orders, ledger.toStored(HOST_IDS), HOST_IDS);

        assertThat(again.toStored(HOST_IDS)).isEqualTo(ledger.toStored(HOST_IDS));
        assertThat(calls(orders, again, ALL_UP, 1_000)).isEqualTo(calls(orders, ledger, ALL_UP, 1_000));
    }

    @Test
    void completedKeyspacesTakeAlmostNoSpaceInTheLedger() {
        List<KeyspaceToRebuild> keyspaces = IntStream.range(0, 50)
                .mapToObj(i -> keyspaceToRebuild("keyspace_" + i, 2_400, 0))
                .toList();
        StreamedRanges ledger = new StreamedRanges(keyspaces);
        calls(keyspaces, ledger, ALL_UP, NO_LIMIT).getOrDefault("t2", List.of()).forEach(ledger::recordCompleted);

        StoredStreamedRanges.StoredNodeRanges node =
                ledger.toStored(HOST_IDS).nodes().getOrDefault("t2", NOTHING);

        assertThat(node.complete()).hasSizeLessThan(20);
        assertThat(node.reads()).isEmpty();
        assertThat(RebuildPlan.of(keyspaces, ledger, ALL_UP).incompleteTargets())
                .containsExactly("t1", "t3");
    }

    private static final StoredStreamedRanges.StoredNodeRanges NOTHING =
            new StoredStreamedRanges.StoredNodeRanges("", "", Map.of());

    @Test
    void rangesStreamedOnAnotherRingOrToAReplacedNodeNoLongerCount() {
        List<KeyspaceToRebuild> orders = List.of(keyspaceToRebuild("orders", 24, 0));
        StreamedRanges ledger = new StreamedRanges(orders);
        calls(orders, ledger, ALL_UP, NO_LIMIT).values().forEach(calls -> calls.forEach(ledger::recordCompleted));
        StoredStreamedRanges written = ledger.toStored(HOST_IDS);
        List<KeyspaceToRebuild> moved = List.of(keyspaceToRebuild("orders", 24, 5));
        Map<String, String> replaced = new HashMap<>(HOST_IDS);
        replaced.put("t2", "another");

        RebuildPlan onMovedRing = RebuildPlan.of(moved, StreamedRanges.restore(moved, written, HOST_IDS), ALL_UP);
        RebuildPlan afterReplacement =
                RebuildPlan.of(orders, StreamedRanges.restore(orders, written, replaced), ALL_UP);

        assertThat(onMovedRing.incompleteTargets()).containsExactlyElementsOf(TARGETS);
        assertThat(afterReplacement.incompleteTargets()).containsExactly("t2");
    }

    @Test
    void aCallSurvivesSerializationUnlessTheRingHasChanged() {
        List<KeyspaceToRebuild> orders = List.of(keyspaceToRebuild("orders", 24, 0));
        StreamedRanges ledger = new StreamedRanges(orders);
        RebuildCall call = calls(orders, ledger, Set.of("s1", "s3"), 1_000)
                .getOrDefault("t2", List.of())
                .get(0);
        Map<String, String> text = ledger.encodeCall(call);

        assertThat(ledger.decodeCall("t2", "orders", text, ledger.toStored(HOST_IDS)))
                .contains(call);
        assertThat(new StreamedRanges(List.of(keyspaceToRebuild("orders", 24, 5)))
                        .decodeCall("t2", "orders", text, ledger.toStored(HOST_IDS)))
                .isEmpty();
    }

    private static Map<String, List<RebuildCall>> calls(
            List<KeyspaceToRebuild> copies, StreamedRanges ledger, Set<String> up, long bytesPerCall) {
        RebuildPlan plan = RebuildPlan.of(copies, ledger, up);
        CallSchedule schedule = new CallSchedule(plan, ledger, List.of(), bytesPerCall);
        Map<String, List<RebuildCall>> calls = new TreeMap<>();
        for (String target : plan.incompleteTargets()) {
            List<RebuildCall> ofTarget = new ArrayList<>();
            Optional<RebuildCall> next = schedule.nextCall(target, Long.MAX_VALUE);
            while (next.isPresent()) {
                ofTarget.add(next.get());
                next = schedule.nextCall(target, Long.MAX_VALUE);
            }
            calls.put(target, ofTarget);
        }
        return calls;
    }

    private static void note(RebuildCall call, Map<String, Map<TokenRange, Set<String>>> reads) {
        call.bySource()
                .forEach((source, ranges) ->
                        ranges.forEach(range -> reads.computeIfAbsent(call.target(), ignored -> new HashMap<>())
                                .computeIfAbsent(range, ignored -> new TreeSet<>())
                                .add(source)));
    }
}
