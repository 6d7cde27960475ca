package io.convoy.engine.cassandra.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.Actor;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.model.SampleTopologyBuilder;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.applications.ApplicationAnswer;
import io.convoy.migration.execution.applications.ApplicationCutover;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.CassandraStep.FinishTransactions;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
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
    private int comparisons;
    private Duration remaining = Duration.ZERO;
    private Duration remainingAfterComparison = Duration.ZERO;
    private Outcome comparisonOutcome = Outcome.done();
    private final DowntimeProof proof =
            new DowntimeProof((step, context) -> pollStep(step), (step, context) -> remaining);

    @Test
    void theGateShowsTheRehearsedTimeWithoutPauses() {
        assertThat(poll(1)).asString().contains("rehearses");
        now = now.plus(Duration.ofHours(16));

        assertThat(poll(5)).isEmpty();
        assertThat(GateBriefing.find(notes, GATE))
                .asString()
                .contains("downtime: " + DurationText.format(Duration.ofSeconds(40)));
        assertThat(comparisons).isZero();
    }

    @Test
    void everyRestartWhileTheGateWaitsIsComparedBeforeTheStop() {
        assertThat(poll(5)).isEmpty();
        for (int restarts = 1; restarts <= 4; restarts++) {
            remaining = Duration.ofHours(3);
            assertThat(poll(1)).isPresent();
            assertThat(poll(5)).isEmpty();
            assertThat(comparisons).isEqualTo(restarts);
        }
    }

    @Test
    void workThatDoesNotShrinkClosesTheGateUnlessTheClientsAreDown() {
        remaining = Duration.ofHours(3);
        remainingAfterComparison = remaining;

        assertThat(poll(50))
                .containsInstanceOf(Outcome.Blocked.class)
                .asString()
                .contains("target.longestDowntime");
        assertThat(comparisons).isEqualTo(2);

        answer = Optional.of("all have stopped");
        assertThat(poll(1)).isEmpty();
    }

    @Test
    void theGateStaysOpenOnceOneApplicationIsDown() {
        assertThat(poll(5)).isEmpty();
        ApplicationCutover.of(createContext(), "billing").ask("stop", ClientGate.Action.STOP, "stop clients");
        remaining = Duration.ofHours(3);
        assertThat(poll(1)).isPresent();

        ApplicationAnswer.submit(notes, "billing", ApplicationAnswer.Kind.DONE, "", new Actor("ann"), now);

        assertThat(poll(1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 180})
    void theEndOfARollingRestartAllowsOneMoreComparison(int secondsAgo) {
        remaining = Duration.ofMinutes(3);
        remainingAfterComparison = remaining;
        assertThat(poll(20)).isEmpty();
        recordRestart("dc_old", now.minusSeconds(secondsAgo));

        assertThat(poll(60)).isEmpty();
        assertThat(comparisons).isEqualTo(2);
        assertThat(poll(200)).isEmpty();
        assertThat(comparisons).isEqualTo(3);
    }

    @Test
    void aSlowRehearsalIsRepeatedLater() {
        rehearsalPolls = 40;
        assertThat(poll(50)).containsInstanceOf(Outcome.Blocked.class);

        now = now.plus(Duration.ofDays(1));
        assertThat(poll(5)).isEmpty();
    }

    @Test
    void differingRowsCloseTheGateAndBusyRowsAreLeftToTheDowntime() {
        remaining = Duration.ofMinutes(2);
        remainingAfterComparison = remaining;
        comparisonOutcome = Outcome.retry("rows differ");
        assertThat(poll(10)).contains(comparisonOutcome);

        comparisonOutcome = new Outcome.Blocked(CassandraCode.ROWS_CHANGING, "rows change too often", Duration.ZERO);
        assertThat(poll(10)).isEmpty();
    }

    @Test
    void aRollbackIsNotDelayed() {
        Position back = new Position(PLAN, DOWNTIME.start(), Direction.BACK);

        assertThat(proof.appliesTo(STOP.findClientGate().orElseThrow(), STOP)).isTrue();
        assertThat(proof.appliesTo(back.findClientGate().orElseThrow(), back)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dc_old", "dc_new"})
    void aRollingRestartClosesTheGateAndASingleRestartDoesNot(String datacenter) {
        assertThat(poll(5)).isEmpty();
        recordRestart(datacenter, now);
        assertThat(poll(40)).isEmpty();

        recordRestart(datacenter, now);

        assertThat(poll(89)).asString().contains("restarting one after another");
        assertThat(poll(1)).isEmpty();
    }

    private void recordRestart(String datacenter, Instant time) {
        SimulatedCassandra.Node node = ring.listNodes(datacenter).stream()
                .findFirst()
                .orElseGet(() -> {
                    ring.nodes.add(new SimulatedCassandra.Node("127.0.1." + ring.nodes.size(), datacenter));
                    observe(time.minusSeconds(1));
                    return ring.listNodes(datacenter).get(0);
                });
        node.restart();
        observe(time);
    }

    private void observe(Instant time) {
        Ring members = ring.readReplicaLayout(TestClusters.orders()).ring();
        UnprovenRanges.observe(
                notes, ring.readHintLossSnapshot(TestClusters.orders(), members.addresses(), time), members);
    }

    private Outcome pollStep(Step step) {
        if (step instanceof FinishTransactions) {
            return rehearsalPolls-- > 0 ? Outcome.waiting("repairing", Duration.ZERO) : Outcome.done();
        }
        comparisons++;
        remaining = remainingAfterComparison;
        return comparisonOutcome;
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
