package io.convoy.engine.cassandra.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.Actor;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.model.SampleTopologyBuilder;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.applications.ApplicationAnswer;
import io.convoy.migration.execution.applications.ApplicationCutover;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Polls the gate that stops clients every ten seconds, with a bound of five minutes and scripted steps. */
class DowntimeProofTest {

    private static final Cluster CLUSTER = new ClusterDocument(ClusterDocument.of(TestClusters.orders())
                    .json()
                    .replace("\"strategy\"", "\"longestDowntime\": \"5m\", \"strategy\""))
            .toCluster();
    private static final ChangePlan PLAN = new AddDatacenterPlanBuilder(TestClusters.POLICY)
            .buildPlan(
                    "fleet",
                    CLUSTER,
                    Optional.of(SampleTopologyBuilder.healthy()
                            .withRequestRates(Map.of("127.0.1.1", Map.of("CASWrite", 1L)))
                            .build()));
    private static final ClientDowntime DOWNTIME =
            ClientDowntime.listIn(PLAN.steps()).get(0);
    private static final Position STOP = new Position(PLAN, DOWNTIME.stop(), Direction.FORWARD);
    private static final StepId GATE = PLAN.steps().get(DOWNTIME.stop()).id();

    private final SimulatedCassandra ring = new SimulatedCassandra();
    private final RunNotes notes = JsonNotes.empty();
    private Instant now = Instant.parse("2026-03-01T00:00:00Z");
    private Optional<String> answer = Optional.empty();
    private int rehearsalPolls = 2;
    private final DowntimeProof proof = new DowntimeProof(
            (step, context) -> rehearsalPolls-- > 0 ? Outcome.waiting("repairing", Duration.ZERO) : Outcome.done(),
            ring);

    @BeforeEach
    void createRing() {
        for (int node = 1; node <= 6; node++) {
            ring.nodes.add(new SimulatedCassandra.Node("127.0.1." + node, node <= 3 ? "dc_old" : "dc_new"));
        }
        ring.keyspaces.put("orders", Replication.perDatacenter(Map.of("dc_old", 3, "dc_new", 3)));
        ring.beginLossLog(notes, now);
    }

    @Test
    void aSlowRehearsalClosesTheGateUnlessTheClientsAreDown() {
        rehearsalPolls = 40;
        assertThat(poll(50)).asString().contains("target.longestDowntime");

        answer = Optional.of("all have stopped");

        assertThat(poll(1)).isEmpty();
        assertThat(areClientsStopping())
                .as("the other proofs of a gate that has never asked are skipped")
                .isFalse();
    }

    @Test
    void theGateStaysOpenOnceOneApplicationIsDown() {
        assertThat(poll(5)).isEmpty();
        ApplicationCutover.of(createContext(), "billing").ask("stop", ClientGate.Action.STOP, "stop clients");
        assertThat(areClientsStopping()).isFalse();

        ApplicationAnswer.submit(notes, "billing", ApplicationAnswer.Kind.DONE, "", new Actor("ann"), now);
        assertThat(areClientsStopping()).isTrue();

        ApplicationStatus.withdrawQuestions(notes, GATE, now);
        assertThat(areClientsStopping()).isFalse();
        assertThat(ApplicationCutover.of(createContext(), "billing")
                        .ask("stop", ClientGate.Action.STOP, "stop clients"))
                .isEmpty();
    }

    @Test
    void anUndisturbedDowntimeIsNeverCancelled() {
        assertThat(decideAfter(0)).isEmpty();
        assertThat(decideAfter(600)).isEmpty();
    }

    @Test
    void aPassCancelsTheDowntimeAtOnceIfItDoesNotFit() {
        ring.write("orders", ring.nodes.get(0));
        assertThat(decideAfter(1)).isEmpty();
        recordRestart("dc_old", now.plusSeconds(1));
        assertThat(decideAfter(1)).isEmpty();

        ring.bytesPerNode = 500L << 30;

        assertThat(decideAfter(1)).asString().contains("a pass of");
    }

    @Test
    void aDownNodeCancelsTheDowntimeAtItsBoundIfTheOldSideCanServe() {
        ring.nodes.get(0).isUp = false;
        assertThat(decideAfter(0)).isEmpty();
        assertThat(decideAfter(4)).isEmpty();
        ring.nodes.get(1).isUp = false;
        assertThat(decideAfter(1)).isEmpty();

        ring.nodes.get(1).isUp = true;

        assertThat(decideAfter(0)).asString().contains("127.0.1.1");
    }

    @Test
    void aWriteThroughTheNewSidePreventsTheCancellation() {
        ring.nodes.get(0).isUp = false;
        assertThat(decideAfter(0)).isEmpty();

        ring.write("orders", ring.listNodes("dc_new").get(0));

        assertThat(decideAfter(60)).isEmpty();
    }

    @Test
    void theGateShowsTheRehearsedTimeWithoutPauses() {
        assertThat(poll(1)).asString().contains("rehearses");
        now = now.plus(Duration.ofHours(16));

        assertThat(poll(5)).isEmpty();
        assertThat(GateBriefing.find(notes, GATE))
                .asString()
                .contains("downtime: " + DurationText.format(Duration.ofSeconds(40)));
    }

    @Test
    void aSlowRehearsalIsRepeatedLater() {
        rehearsalPolls = 40;
        assertThat(poll(50)).containsInstanceOf(Outcome.Blocked.class);

        now = now.plus(Duration.ofDays(1));
        assertThat(poll(5)).isEmpty();
    }

    @Test
    void aRollbackIsNotDelayed() {
        Position back = new Position(PLAN, DOWNTIME.start(), Direction.BACK);

        assertThat(TestChecks.applies(ClientGateProof.class, proof, STOP)).isTrue();
        assertThat(TestChecks.applies(ClientGateProof.class, proof, back)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dc_old", "dc_new"})
    void aRollingRestartClosesTheGateAndASingleRestartDoesNot(String datacenter) {
        assertThat(poll(5)).isEmpty();
        recordRestart(datacenter, now);
        assertThat(poll(40)).isEmpty();

        recordRestart(datacenter, now);

        assertThat(poll(89)).asString().contains("restarting one after another");
        assertThat(poll(2)).isEmpty();
    }

    private boolean areClientsStopping() {
        return proof.areClientsStopping(STOP.findClientGate().orElseThrow(), createContext());
    }

    private Optional<String> decideAfter(int minutes) {
        now = now.plus(Duration.ofMinutes(minutes));
        return proof.decideCancellation(
                new Position(PLAN, DOWNTIME.stop() + 1, Direction.FORWARD),
                createContext(),
                Outcome.waiting("watching", Duration.ofSeconds(5)));
    }

    private void recordRestart(String datacenter, Instant time) {
        ring.listNodes(datacenter).get(0).restart();
        observe(time);
    }

    private void observe(Instant time) {
        Ring members = ring.readReplicaLayout(TestClusters.orders()).ring();
        LossLog.observe(notes, ring.readHintLossSnapshot(TestClusters.orders(), members.addresses(), time), members);
    }

    private Optional<Outcome> poll(int times) {
        now = now.plusSeconds(10);
        Optional<Outcome> obstacle = proof.check(STOP.findClientGate().orElseThrow(), STOP, createContext());
        return times == 1 ? obstacle : poll(times - 1);
    }

    private StepContext createContext() {
        return new StepContext(StepDriver.RUN, GATE, Direction.FORWARD, CLUSTER, 1, now, now, answer, notes);
    }
}
