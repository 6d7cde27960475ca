package io.convoy.engine.cassandra.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.FakeCassandraConnections;
import io.convoy.engine.cassandra.connection.FakeRing;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnprovenRangesWatcherTest {
    private static final Cluster CLUSTER = TestClusters.orders();
    private static final WriteFlow FLOW = new WriteFlow(FakeRing.OLD, FakeRing.NEW);
    private static final Instant START = Instant.parse("2026-11-20T06:00:00Z");
    private static final ChangePlan PLAN = new AddDatacenterPlanBuilder(TestClusters.POLICY)
            .buildPlan("fleet", CLUSTER, Optional.of(TestClusters.ring()));

    @AutoClose
    private final FakeCassandraConnections connections = new FakeCassandraConnections(CLUSTER);

    private final FakeRing ring = new FakeRing();
    private RunNotes notes = JsonNotes.empty();

    @BeforeEach
    void beginTheRecord() {
        ring.addNode("127.0.1.2", FakeRing.OLD);
        ClusterConnections nodes =
                connections.reconnect(ring, ring.newNode, ReadFaults.none()).forCluster(CLUSTER);
        Ring members = Ring.of(nodes);
        HintLossSnapshot first = NodeHintCounts.takeSnapshot(nodes, members.addresses(), START, connections.executor());
        UnprovenRanges.observe(notes, first, members);
    }

    @Test
    void anOutageIsRememberedAfterEveryCounterWasReset() {
        ring.oldNode.lostHints = 7;
        observeAt(30);
        ring.oldNode.lostHints = 0;
        restartOldNodes(5);

        assertThat(observeAt(60).listNodes()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"5, 30, false", "0, 30, true", "5, 960, true"})
    void theRestartOfAllOldNodesIsAGapUnlessItWasRollingAndObserved(int minutesApart, int readAt, boolean isGap) {
        restartOldNodes(minutesApart);

        OpenLosses losses = observeAt(readAt);

        assertThat(losses.selectDueForClients(false).affectWholeRing()).isEqualTo(isGap);
        assertThat(losses.affectWholeRing()).isTrue();
    }

    @Test
    void nodesThatStartTogetherWereDownTogetherEvenIfTheFirstAnswersLast() {
        ring.addNode("127.0.2.2", FakeRing.NEW);
        observeAt(30);
        ring.newNode.startMillis = START.plus(Duration.ofMinutes(58)).toEpochMilli();
        ring.nodes.get(3).startMillis = START.plus(Duration.ofMinutes(59)).toEpochMilli();
        ring.newNode.answersJmx = false;
        observeAt(60);
        ring.newNode.answersJmx = true;

        assertThat(observeAt(90).selectDueForClients(false).describe()).contains("down together");
    }

    @Test
    void aFailedFirstReadingIsRepeatedAtTheNextPoll() {
        notes = JsonNotes.empty();
        FakeRing unreadable = new FakeRing();
        unreadable.nodes.remove(unreadable.oldNode);
        unreadable.newNode.answersJmx = false;
        connections.reconnect(unreadable, unreadable.newNode, ReadFaults.none());
        pollAt(0);
        assertThat(UnprovenRanges.find(notes)).isEmpty();
        connections.reconnect(ring, ring.newNode, ReadFaults.none());
        pollAt(1);
        ring.oldNode.lostHints = 7;

        assertThat(observeAt(31).listNodes()).hasSize(1);
    }

    @Test
    void aRollbackNoticesLossesAfterAComparisonThatAnEarlierReleaseBegan() {
        List<String> keyspaces = List.of("shop");
        VerifyDatacenter step = new VerifyDatacenter(FakeRing.NEW, FakeRing.OLD, keyspaces);
        Instant beforeUpgrade = START.minusSeconds(60);
        ClusterConnections nodes = connections.forCluster(CLUSTER);
        ComparisonBaselines baselines = new InMemoryComparisonBaselines();
        baselines.saveBaseline(
                CLUSTER.name(),
                FakeRing.NEW,
                Set.copyOf(keyspaces),
                NodeHintCounts.takeSnapshot(nodes, Ring.of(nodes).addresses(), beforeUpgrade, connections.executor()));
        UnprovenRanges.find(notes)
                .orElseThrow()
                .adoptBaselines(step, baselines, CLUSTER.name())
                .recordComparison(FLOW.reverse(), keyspaces, beforeUpgrade, UnprovenRanges.Purpose.values());
        ring.newNode.startMillis++;
        pollAt(30);

        assertThat(UnprovenRanges.find(notes)
                        .orElseThrow()
                        .adoptBaselines(step, baselines, CLUSTER.name())
                        .findLosses(FLOW.reverse(), keyspaces, 3, UnprovenRanges.Purpose.DELETION)
                        .affectWholeRing())
                .isTrue();
    }

    private void restartOldNodes(int minutesApart) {
        ring.oldNode.startMillis = START.toEpochMilli();
        ring.nodes.get(2).startMillis =
                START.plus(Duration.ofMinutes(minutesApart)).toEpochMilli();
    }

    private OpenLosses observeAt(int minute) {
        pollAt(minute);
        return UnprovenRanges.find(notes).orElseThrow().findLossesAfter(START, FLOW, 3);
    }

    private void pollAt(int minute) {
        Instant now = START.plus(Duration.ofMinutes(minute));
        int cutover =
                PLAN.steps().stream().map(step -> step.id().word()).toList().indexOf("cutover");
        new UnprovenRangesWatcher(connections)
                .watch(
                        new Position(PLAN, cutover, Direction.FORWARD),
                        new StepContext(
                                StepDriver.RUN,
                                StepDriver.STEP,
                                Direction.FORWARD,
                                CLUSTER,
                                1,
                                now,
                                now,
                                Optional.empty(),
                                notes));
    }
}
