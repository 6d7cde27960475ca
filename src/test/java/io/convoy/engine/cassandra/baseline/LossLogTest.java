package io.convoy.engine.cassandra.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.engine.cassandra.baseline.LossEvent.Cause;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.FakeCassandraConnections;
import io.convoy.engine.cassandra.connection.FakeRing;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LossLogTest {
    private static final Cluster CLUSTER = TestClusters.orders();
    private static final WriteFlow FLOW = new WriteFlow(FakeRing.OLD, FakeRing.NEW);
    private static final WriteFlow BACK = new WriteFlow(FakeRing.NEW, FakeRing.OLD);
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
        ring.addNode("127.0.2.2", FakeRing.NEW);
        connections.reconnect(ring, ring.oldNode, ReadFaults.none());
        beginAgain();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theCrashOfAnOldNodeCountsIfItsDatacenterHasClients(int writes) {
        ring.oldNode.writes += writes;
        startAt(ring.nodes.get(2), 10);

        assertThat(observeAt(30)).isEqualTo(Collections.nCopies(writes, Cause.RESTART));
    }

    @Test
    void theCrashOfANewNodeCountsOnlyForARollbackOrASingleReplica() {
        ring.newNode.writes++;
        startAt(ring.newNode, 10);

        assertThat(observeAt(30)).isEmpty();
        assertThat(listCauses(FLOW, 1)).containsExactly(Cause.RESTART);
        assertThat(listCauses(BACK, 3)).containsExactly(Cause.RESTART);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplacementAtTheSameAddressHasLostItsStorage(boolean tellsItsStorage) {
        startAt(ring.newNode, 10);
        ring.newNode.storageId = tellsItsStorage ? Optional.of(2L) : Optional.empty();

        assertThat(observeAt(30)).containsExactly(Cause.LOST_STORAGE);
        assertThat(readLog().listLostStoragesAfter(START))
                .containsExactly(ring.newNode.hostId().toString());
    }

    @Test
    void theDepartureOfAnIdleThirdDatacenterIsHarmless() {
        ring.addNode("127.0.3.1", "dc_other");
        beginAgain();
        ring.nodes.remove(4);

        assertThat(observeAt(30)).isEmpty();
    }

    @Test
    void anOutageIsRememberedAfterEveryCounterWasReset() {
        ring.oldNode.lostHints = 7;
        observeAt(30);
        ring.oldNode.lostHints = 0;
        startAt(ring.oldNode, 40);

        assertThat(observeAt(60)).containsExactly(Cause.DROPPED_HINTS);
    }

    @ParameterizedTest
    @CsvSource({"0, 30", "5, 960"})
    void aJointOrUnwatchedRestartOfOldNodesCountsEvenWithoutClients(int minutesApart, int readAt) {
        startAt(ring.oldNode, 1);
        startAt(ring.nodes.get(2), 1 + minutesApart);

        assertThat(observeAt(readAt)).containsOnly(Cause.RESTART);
        assertThat(readLog().hasQuorumFailed(FakeRing.OLD, 3)).isTrue();
    }

    @Test
    void nodesThatStartTogetherWereDownTogetherEvenIfTheFirstAnswersLast() {
        observeAt(30);
        ring.newNode.startMillis = START.plus(Duration.ofMinutes(58)).toEpochMilli();
        ring.nodes.get(3).startMillis = START.plus(Duration.ofMinutes(59)).toEpochMilli();
        ring.newNode.answersJmx = false;
        observeAt(60);
        ring.newNode.answersJmx = true;

        assertThat(observeAt(90)).containsOnly(Cause.RESTART);
        assertThat(LossEvent.describe(readLog().events())).contains("down together");
    }

    @Test
    void aFailedFirstReadingIsRepeatedAtTheNextPoll() {
        notes = JsonNotes.empty();
        FakeRing unreadable = new FakeRing();
        unreadable.nodes.remove(unreadable.oldNode);
        unreadable.newNode.answersJmx = false;
        connections.reconnect(unreadable, unreadable.newNode, ReadFaults.none());
        pollAt(0);
        assertThat(LossLog.find(notes)).isEmpty();
        connections.reconnect(ring, ring.newNode, ReadFaults.none());
        pollAt(1);
        ring.oldNode.lostHints = 7;

        assertThat(observeAt(31)).contains(Cause.DROPPED_HINTS);
    }

    /** The two nodes start ten minutes apart, between two regular readings. */
    @ParameterizedTest
    @CsvSource({"2, 1, true", "12, 1, false", "12, 30, true"})
    void onlyWatchedRestartsCountAsRolling(int secondFailsAt, int pollInterval, boolean isJoint) {
        for (int minute = 0; minute <= 30; minute += pollInterval) {
            applyOutage(ring.newNode, 2, 5, minute);
            applyOutage(ring.nodes.get(3), secondFailsAt, 15, minute);
            pollAt(minute);
        }

        assertThat(observeAt(60).contains(Cause.RESTART)).isEqualTo(isJoint);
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
        beginAgain();
        ring.nodes.subList(4, 7).forEach(node -> startAt(node, 10));
        pollAt(30);

        assertThat(listCauses(FLOW, replicas).isEmpty()).isEqualTo(isHarmless);
    }

    @ParameterizedTest
    @CsvSource({"-600, true", "600, false"})
    void aNodeThatMissedTheFirstReadingIsJudgedByTheAgeOfItsStorage(int createdAt, boolean isHarmless) {
        ring.nodes.remove(3);
        ring.newNode.answersJmx = false;
        beginAgain();
        ring.newNode.answersJmx = true;
        ring.newNode.storageId = Optional.of(START.plusSeconds(createdAt).toEpochMilli() * 1_000);

        assertThat(observeAt(30).isEmpty()).isEqualTo(isHarmless);
    }

    @ParameterizedTest
    @CsvSource({
        "JOINT_OUTAGE, null, true",
        "JOINT_OUTAGE, 3, false",
        "UNWATCHED_OUTAGE, null, true",
        "DROPPED_HINTS, null, false"
    })
    void aRunOfAnEarlierReleaseMayHaveLostAnythingAndKeepsItsJointFailures(
            String cause, String racks, boolean hasQuorumFailed) {
        String stored = """
                {"since": "2026-11-19T06:00:00Z", "provenAt": {}, "passTime": null, "losses": [
                  {"cause": "%s", "datacenter": "dc_old", "hostId": "a", "at": "2026-11-19T07:00:00Z",
                   "nodes": 2, "wasIdle": false, "inOneOfRacks": %s}]}
                """.formatted(cause, racks);
        notes = new JsonNotes(prefix -> Map.of("unproven-ranges", stored));

        assertThat(LossLog.existsIn(notes)).isTrue();
        assertThat(observeAt(30)).contains(Cause.UNRECORDED);
        assertThat(listCauses(BACK, 3)).contains(Cause.UNRECORDED);
        assertThat(readLog().hasQuorumFailed(FakeRing.OLD, 3)).isEqualTo(hasQuorumFailed);
    }

    private static void startAt(FakeRing.Node node, int minute) {
        node.startMillis = START.plus(Duration.ofMinutes(minute)).toEpochMilli();
    }

    private void beginAgain() {
        notes = JsonNotes.empty();
        ClusterConnections nodes = connections.forCluster(CLUSTER);
        Ring members = Ring.of(nodes);
        LossLog.begin(
                notes, NodeHintCounts.takeSnapshot(nodes, members.addresses(), START, connections.executor()), members);
        pollAt(0);
    }

    private List<Cause> observeAt(int minute) {
        pollAt(minute);
        return listCauses(FLOW, 3);
    }

    private List<Cause> listCauses(WriteFlow flow, int replicas) {
        Keyspace shop =
                TestClusters.keyspace("shop", TestClusters.perDatacenter(FakeRing.OLD, 3, FakeRing.NEW, replicas));
        return readLog().listEventsAfter(START, flow, shop).stream()
                .map(LossEvent::cause)
                .toList();
    }

    private LossLog readLog() {
        return LossLog.find(notes).orElseThrow();
    }

    private void pollAt(int minute) {
        Instant now = START.plus(Duration.ofMinutes(minute));
        int cutover =
                PLAN.steps().stream().map(step -> step.id().word()).toList().indexOf("cutover");
        TestChecks.poll(
                new LossWatcher(connections),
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
