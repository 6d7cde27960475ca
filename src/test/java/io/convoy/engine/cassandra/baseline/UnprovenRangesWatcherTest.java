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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
                        .findLosses(FLOW.reverse(), keyspaces, Set.of(3), UnprovenRanges.Purpose.DELETION)
                        .affectWholeRing())
                .isTrue();
    }

    /** The two nodes start ten minutes apart, between two regular readings. */
    @ParameterizedTest
    @CsvSource({"2, 1, JOINT_OUTAGE", "12, 1, UNSEEN_OUTAGE", "12, 30, UNWATCHED_OUTAGE"})
    void onlyWatchedRestartsCountAsRolling(int secondFailsAt, int pollInterval, PossibleLoss.Cause expected) {
        ring.addNode("127.0.2.2", FakeRing.NEW);
        connections.reconnect(ring, ring.oldNode, ReadFaults.none());
        notes = JsonNotes.empty();
        for (int minute = 0; minute <= 30; minute += pollInterval) {
            applyOutage(ring.newNode, 2, 5, minute);
            applyOutage(ring.nodes.get(3), secondFailsAt, 15, minute);
            pollAt(minute);
        }

        assertThat(observeAt(60).losses()).extracting(PossibleLoss::cause).containsOnly(expected);
    }

    private static void applyOutage(FakeRing.Node node, int from, int until, int minute) {
        node.isUp = minute < from || minute >= until;
        node.answersJmx = node.isUp;
        if (minute >= until) {
            node.startMillis = START.plus(Duration.ofMinutes(until)).toEpochMilli();
        }
    }

    @ParameterizedTest
    @CsvSource({"r1, 3, true", "r2, 3, false", "r1, 5, false"})
    void theRestartOfOneRackIsHarmlessIfItCannotHoldAQuorum(String rackOfThird, int replicas, boolean isHarmless) {
        for (String rack : List.of("r1", "r1", rackOfThird, "r2", "r3")) {
            ring.addNode("127.0.2." + ring.nodes.size(), FakeRing.NEW);
            ring.nodes.get(ring.nodes.size() - 1).rack = rack;
        }
        notes = JsonNotes.empty();
        pollAt(0);
        ring.nodes.subList(3, 6).forEach(node -> node.startMillis++);
        pollAt(30);

        assertThat(UnprovenRanges.find(notes)
                        .orElseThrow()
                        .findLossesAfter(START, FLOW, Set.of(4, replicas))
                        .isEmpty())
                .isEqualTo(isHarmless);
    }

    @ParameterizedTest
    @CsvSource({"-600, true", "600, false"})
    void aNodeThatMissedTheFirstReadingIsJudgedByTheAgeOfItsStorage(int createdAt, boolean isHarmless) {
        notes = JsonNotes.empty();
        ring.newNode.answersJmx = false;
        pollAt(0);
        ring.newNode.answersJmx = true;
        ring.newNode.storageId = Optional.of(START.plusSeconds(createdAt).toEpochMilli() * 1_000);

        assertThat(observeAt(30).isEmpty()).isEqualTo(isHarmless);
    }

    @ParameterizedTest
    @ValueSource(strings = {"counted hints", "noted hints", "replacement"})
    void aLossBeforeAnUpgradeStillNamesItsNode(String loss) {
        String hostId = ring.newNode.hostId().toString();
        ClusterConnections nodes = connections.forCluster(CLUSTER);
        ComparisonBaselines baselines = new InMemoryComparisonBaselines();
        baselines.saveBaseline(
                CLUSTER.name(),
                FakeRing.NEW,
                Set.of("shop"),
                NodeHintCounts.takeSnapshot(nodes, Ring.of(nodes).addresses(), START, connections.executor()));
        notes = JsonNotes.empty();
        if (loss.equals("replacement")) {
            ring.newNode.startMillis++;
            ring.newNode.storageId = Optional.of(START.plusSeconds(60).toEpochMilli() * 1_000);
        } else if (loss.equals("noted hints")) {
            notes.put(EarlierLosses.HISTORY_KEY, new EarlierLosses.HintHistory(Map.of(hostId, START.plusSeconds(60))));
            ring.oldNode.startMillis++;
        } else {
            ring.oldNode.lostHints = 7;
        }
        pollAt(30);

        assertThat(UnprovenRanges.find(notes)
                        .orElseThrow()
                        .adoptBaselines(
                                new VerifyDatacenter(FakeRing.NEW, FakeRing.OLD, List.of("shop")),
                                baselines,
                                CLUSTER.name())
                        .findLosses(FLOW, List.of("shop"), Set.of(3), UnprovenRanges.Purpose.CLIENTS)
                        .listNodes())
                .containsExactly(hostId);
    }

    @Test
    void aComparisonThatEndsAfterALaterOneKeepsThatProof() {
        UnprovenRanges unproven = UnprovenRanges.find(notes).orElseThrow();
        unproven.recordFullComparison(FLOW, List.of("shop"), START.plusSeconds(90));
        unproven.recordFullComparison(FLOW, List.of("shop"), START.plusSeconds(30));

        assertThat(unproven.findProvenAt(FLOW, List.of("shop"), UnprovenRanges.Purpose.CLIENTS))
                .isEqualTo(START.plusSeconds(90));
    }

    private void restartOldNodes(int minutesApart) {
        ring.oldNode.startMillis = START.toEpochMilli();
        ring.nodes.get(2).startMillis =
                START.plus(Duration.ofMinutes(minutesApart)).toEpochMilli();
    }

    private OpenLosses observeAt(int minute) {
        pollAt(minute);
        return UnprovenRanges.find(notes).orElseThrow().findLossesAfter(START, FLOW, Set.of(3));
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
