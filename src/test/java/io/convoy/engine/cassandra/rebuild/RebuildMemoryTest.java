package io.convoy.engine.cassandra.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.connection.NodeBackoff;
import io.convoy.engine.cassandra.streams.KeyspaceToRebuild;
import io.convoy.engine.cassandra.streams.RebuildPlan;
import io.convoy.engine.cassandra.streams.SampleRebuildKeyspaces;
import io.convoy.migration.execution.store.StepMemoryRoundTrip;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RebuildMemoryTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00.123Z");
    private static final List<KeyspaceToRebuild> ORDERS =
            List.of(SampleRebuildKeyspaces.keyspaceToRebuild("orders", 24, 0));
    private static final Map<String, String> HOST_IDS = Map.of("t1", "host-1", "t2", "host-2", "t3", "host-3");
    private static final Set<String> SOURCES = Set.copyOf(SampleRebuildKeyspaces.SOURCES);

    /** The second node is at a call, the third one's last call has failed. */
    private static final RebuildMemory MEMORY = new RebuildMemory(
            List.of(),
            Map.of("t3", NodeBackoff.NONE.withFailure("s3 is down", NOON)),
            new RebuildState(ORDERS, RebuildMemory.EMPTY, HOST_IDS).toMemory().ranges(),
            Optional.of(List.of(new RebuildMemory.StoredCall(
                    "t2", "orders", Map.of("", "07", "s1", "08"), NOON, 42, NOON.plusSeconds(3)))));

    @Test
    void theMemorySurvivesSerialization() {
        assertThat(StepMemoryRoundTrip.writeAndReadBack(MEMORY, RebuildMemory.class))
                .isEqualTo(MEMORY);
        assertThat(new RebuildState(ORDERS, MEMORY, HOST_IDS).toMemory()).isEqualTo(MEMORY);
    }

    @Test
    void streamingNodesContinueAndOthersStartUpToTheConcurrencyLimit() {
        RebuildState state = new RebuildState(ORDERS, MEMORY, HOST_IDS);
        RebuildPlan plan = RebuildPlan.of(ORDERS, state.ledger(), SOURCES);
        Set<String> live = Set.of("t1", "t2", "t3");

        assertThat(state.selectActiveNodes(plan, live, Map.of(), 1, NOON)).containsExactly("t2");
        assertThat(state.selectActiveNodes(plan, Set.of("t1", "t3"), Map.of(), 1, NOON))
                .containsExactly("t1", "t2");
        assertThat(state.selectActiveNodes(plan, live, Map.of(), 3, NOON))
                .as("t3 has just failed")
                .containsExactly("t1", "t2");
        assertThat(state.selectActiveNodes(plan, live, Map.of(), 3, NOON.plusSeconds(2)))
                .containsExactly("t1", "t2", "t3");
        assertThat(state.selectActiveNodes(
                        plan, live, Map.of("t1", "r1", "t2", "r1", "t3", "r2"), 2, NOON.plusSeconds(2)))
                .as("t1 would read from the same sources as t2")
                .containsExactly("t2", "t3");
        assertThat(state.canStartCall("t3", NOON)).isFalse();
    }

    @Test
    void aKeyspaceIsStartedFromItsFirstCompletedCallUntilItIsResetOrTheNodeIsReplaced() {
        RebuildState state = new RebuildState(ORDERS, MEMORY, HOST_IDS);
        assertThat(state.ledger().listStartedKeyspaces("t2")).isEmpty();

        state.ledger().recordCompleted(state.openCalls().get(0));

        RebuildMemory stored = state.toMemory();
        assertThat(new RebuildState(ORDERS, stored, HOST_IDS).ledger().listStartedKeyspaces("t2"))
                .containsExactly("orders");
        assertThat(state.ledger().listStartedKeyspaces("t1")).isEmpty();
        assertThat(List.of(
                        new RebuildState(ORDERS, stored.withoutProgressOf("orders"), HOST_IDS),
                        new RebuildState(ORDERS, stored, Map.of("t2", "another"))))
                .allSatisfy(later ->
                        assertThat(later.ledger().listStartedKeyspaces("t2")).isEmpty());
    }

    @Test
    void theMemoryOfRemovedNodesIsDropped() {
        RebuildState state = new RebuildState(ORDERS, MEMORY, Map.of("t1", "host-1", "t3", "host-3"));

        assertThat(state.openCallsByNode()).isEmpty();
        assertThat(state.failuresOf("t3").failures()).isEqualTo(1);
        assertThat(state.toMemory().withoutFailures().backoffByNode()).isEmpty();
    }

    @Test
    void rangesRecordedByAnOlderVersionAreNotStreamedAgain() {
        String ring = SampleRebuildKeyspaces.fingerprint(ORDERS.get(0));
        RebuildMemory old = new RebuildMemory(
                List.of(
                        new RebuildMemory.LegacyStreamedRanges("t1", "host-1", "carts,orders", "s1", ring, "ffffff"),
                        new RebuildMemory.LegacyStreamedRanges("t2", "another", "orders", "s2", ring, "ffffff"),
                        new RebuildMemory.LegacyStreamedRanges("t3", "host-3", "orders", "s3", "another", "ffffff")),
                Map.of(),
                Optional.empty(),
                Optional.empty());

        RebuildState state = new RebuildState(ORDERS, old, HOST_IDS);

        assertThat(RebuildPlan.of(ORDERS, state.ledger(), SOURCES).incompleteTargets())
                .containsExactly("t2", "t3");
        assertThat(state.toMemory().streamed()).as("it is written anew").isEmpty();
        assertThat(RebuildPlan.of(ORDERS, new RebuildState(ORDERS, state.toMemory(), HOST_IDS).ledger(), SOURCES)
                        .incompleteTargets())
                .containsExactly("t2", "t3");
    }

    @Test
    void progressBeforeAFailedCallResetsTheFailureCount() {
        RebuildState state = new RebuildState(ORDERS, MEMORY, HOST_IDS);
        state.applyReport(
                "t3",
                new NodeRebuildRunner.NodeRebuildReport(Optional.empty(), List.of(), List.of(), Optional.of("s1")),
                NOON);
        assertThat(state.failuresOf("t3").failures()).isEqualTo(2);

        state.applyReport(
                "t3",
                new NodeRebuildRunner.NodeRebuildReport(
                        Optional.empty(), List.of(state.openCalls().get(0)), List.of(), Optional.of("s2 is down")),
                NOON);

        assertThat(state.failuresOf("t3").failures()).isEqualTo(1);
    }
}
