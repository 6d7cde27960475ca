package io.convoy.engine.cassandra.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.guards.SimulatedCassandra.Node;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.verify.PullJob;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the passes of a generated plan's steps and withdrawals on a {@link SimulatedCassandra}. */
class PassesTest {

    private static final ChangePlan PLAN = new AddDatacenterPlanBuilder(TestClusters.POLICY)
            .buildPlan("fleet", TestClusters.orders(), Optional.of(TestClusters.ring()));
    private static final WriteFlow FLOW = new WriteFlow("dc_old", "dc_new");
    private static final String CATCH_UP = "catch-up-dc_new";
    private static final String LAST_PASS = "verify-again-dc_new";
    private static final String WITHDRAWAL = "withdraw-shop";

    private final SimulatedCassandra ring = new SimulatedCassandra();
    private final Node oldNode = new Node("127.0.1.1", "dc_old");
    private final Node newNode = new Node("127.0.2.1", "dc_new");
    private final RunNotes notes = JsonNotes.empty();
    private Instant now = Instant.parse("2026-03-02T08:00:00Z");

    @BeforeEach
    void missAWrite() {
        ring.nodes.addAll(List.of(oldNode, newNode, new Node("127.0.1.2", "dc_old"), new Node("127.0.2.2", "dc_new")));
        ring.keyspaces.put("shop", TestClusters.perDatacenter("dc_old", 3, "dc_new", 3));
        ring.write("shop", oldNode);
        ring.beginLossLog(notes, now);
    }

    @Test
    void anUneventfulMoveRunsOnlyTheLastPass() {
        assertThat(complete(CATCH_UP)).isEmpty();
        assertThat(complete(LAST_PASS)).isNotEmpty();
        assertThat(complete(WITHDRAWAL)).isEmpty();

        assertThat(ring.pulls).extracting(PullJob::flow).containsExactly(FLOW);
        assertThat(notes.listMeasurements()).asString().contains("Passes from dc_old to dc_new", "The last pass began");
    }

    @Test
    void aWaiverEndsTheCatchUpButNotTheLastPass() {
        oldNode.restart();
        assertThat(poll(CATCH_UP)).isPresent();

        Waiver.save(
                notes,
                new Waiver(StepObjection.waivable("proof", "missed-writes", ""), "urgent", "ann", now)
                        .beforeRollback());

        assertThat(poll(CATCH_UP)).isEmpty();
        complete(WITHDRAWAL);
        assertThat(ring.writes.get(0).holders).contains("dc_new");
    }

    @Test
    void aLostStorageRepeatsOnlyItsBatchAndProgressOnlyRises() {
        ring.bytesPerNode = 1L << 40;
        List<Double> fractions = new ArrayList<>();
        poll(LAST_PASS);
        for (int polls = 0; polls < 100 && !fractions.contains(1.0); polls++) {
            fractions.add(((Outcome.Waiting) poll(LAST_PASS).orElseThrow())
                    .progress()
                    .fraction()
                    .orElseThrow());
            if (polls == 2) {
                newNode.storageId++;
                newNode.restart();
            } else if (polls == 6) {
                oldNode.restart();
            }
        }

        assertThat(fractions).isSorted().endsWith(1.0);
        assertThat(ring.pulls)
                .extracting(PullJob::batch)
                .startsWith(0, 1, 1, 2, 3)
                .hasSize(PullJob.countBatches(ring.bytesPerNode) + 1);
    }

    @Test
    void thePointOfNoReturnAndTheEvidenceNameTheEventsThatRemain() {
        TestPasses.recordEnded(
                FLOW,
                List.of("shop"),
                Pass.Reason.CLIENTS_LEFT,
                Duration.ofHours(9),
                reach(LAST_PASS).context());
        ring.listNodes("dc_new").forEach(Node::restart);
        StepId point = PLAN.pointOfNoReturn().orElseThrow();

        assertThat(poll(point.word())).isEmpty();
        assertThat(poll(WITHDRAWAL)).isEmpty();

        assertThat(GateBriefing.find(notes, point)).asString().contains("dc_new may have been down together");
        assertThat(notes.listMeasurements()).asString().contains("dc_new may have been down together");
    }

    @Test
    void replicasStayWhileHintsAreLostDuringEveryPassAndTimeIsLeft() {
        for (long lost = 1; lost < 30; lost++) {
            oldNode.abandonedHints.put(newNode.peer.address(), lost);
            assertThat(poll(WITHDRAWAL)).isPresent();
        }
    }

    @ParameterizedTest
    @CsvSource({"dc_new, 1, 1", "dc_new, 2, 2", "dc_old, 1, 2"})
    void theRestartOfAnOldNodeOrANewQuorumRepeatsAShortLastPass(String datacenter, int restarts, int passes) {
        complete(LAST_PASS);
        ring.listNodes(datacenter).subList(0, restarts).forEach(Node::restart);

        complete(WITHDRAWAL);

        assertThat(ring.pulls).hasSize(passes);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void everySourceIsReadAfterOldNodesHaveCrashedTogether(int crashes, boolean usesAllSources) {
        ring.listNodes("dc_old").subList(0, crashes).forEach(Node::restart);

        complete(CATCH_UP);

        assertThat(ring.pulls).extracting(PullJob::usesAllSources).containsExactly(usesAllSources);
    }

    @Test
    void aSilentOldNodeDelaysTheStepWithoutCausingAPass() {
        oldNode.isUp = false;
        assertThat(poll(CATCH_UP)).asString().contains("hint counters of 127.0.1.1");

        oldNode.isUp = true;
        assertThat(poll(CATCH_UP)).isEmpty();
    }

    @Test
    void anOutageThatOutlastsTombstonesStopsThePassOfADatacenterWithClients() {
        ring.gcGraceSeconds = 3_600;
        oldNode.abandonedHints.put(newNode.peer.address(), 1L);
        poll(LAST_PASS);

        assertThat(StepObjections.listIn(poll(LAST_PASS).orElseThrow()))
                .extracting(StepObjection::name)
                .containsExactly("deleted-rows:shop.rows");
        assertThat(ring.pulls).isEmpty();
    }

    private List<Outcome> complete(String step) {
        return TestPasses.pollUntilAllowed(() -> poll(step));
    }

    private Optional<Outcome> poll(String step) {
        now = now.plus(Duration.ofMinutes(1));
        PlanPosition at = reach(step);
        return TestChecks.check(new PlannedPasses(ring), at.position(), at.context())
                .or(() -> new LastPassGuard(ring)
                        .check(at.position().findCurrentStep().orElseThrow(), at.position(), at.context()));
    }

    private PlanPosition reach(String step) {
        return PlanPosition.at(PLAN, step, Direction.FORWARD, TestClusters.orders(), notes, now);
    }
}
