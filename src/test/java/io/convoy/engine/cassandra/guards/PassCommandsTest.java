package io.convoy.engine.cassandra.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.engine.cassandra.baseline.LossEvent;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.connection.FakeCassandraConnections;
import io.convoy.engine.cassandra.connection.FakeRing;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.verify.VerifyDatacenterHandler;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.GuardedStep;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Tuning;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.ChangePlan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what the production adapters read from and send to the nodes of a {@link FakeRing}. */
class PassCommandsTest {

    private static final Cluster CLUSTER = TestClusters.orders();
    private static final ChangePlan PLAN = new AddDatacenterPlanBuilder(TestClusters.POLICY)
            .buildPlan("fleet", CLUSTER, Optional.of(TestClusters.ring()));
    private static final String LIMIT = "InterDCStreamThroughputMebibytesPerSec";

    @AutoClose
    private final FakeCassandraConnections connections = new FakeCassandraConnections(CLUSTER);

    private final FakeRing ring = new FakeRing();
    private final List<DeletionGuard> guards = List.of(new LastPassGuard(TestPasses.createLiveAccess(connections)));
    private final GuardedStep run =
            new GuardedStep(PLAN, CLUSTER, "withdraw-shop", Direction.FORWARD, Duration.ofMinutes(1));
    private final RunNotes notes = run.nextContext().notes();

    @BeforeEach
    void connect() {
        ring.keyspaces.put("shop", TestClusters.perDatacenter(FakeRing.OLD, 1, FakeRing.NEW, 1));
        connections.reconnect(ring, ring.newNode, ReadFaults.none());
    }

    @Test
    void aRunningPassObeysTheTunedThrottleAndRestoresTheLimit() {
        for (long mebibytes : List.of(5L, 9L)) {
            Tuning.update(notes, Tuning.Source.OPERATOR, Optional.of(mebibytes << 20));
            assertThat(run.isAllowedWithin(2, guards)).isFalse();
            assertThat(ring.oldNode.attributes).containsEntry(LIMIT, String.valueOf(mebibytes));
        }

        ring.repairStatus = List.of("COMPLETED");
        assertThat(run.isAllowedWithin(5, guards)).isTrue();
        assertThat(ring.oldNode.attributes).containsEntry(LIMIT, "24");
    }

    @Test
    void aPassPullsBetweenTwoHostsAndLeavesOutWaivedTables() {
        ring.furtherTables.put("locks", 864_000);
        Waiver.save(
                notes, new Waiver(StepObjection.waivable("table", "shop.locks", ""), "damaged", "ann", Instant.EPOCH));

        assertThat(run.isAllowedWithin(2, guards)).isFalse();

        assertThat(ring.repairs)
                .singleElement()
                .extracting("pullRepair", "incremental", "hosts", "columnFamilies")
                .containsExactly("true", "false", "127.0.1.1,127.0.2.1", "rows");
    }

    @ParameterizedTest
    @CsvSource({"65, 100, true", "85, 100, false", "50, 55, false", "100, 200, false"})
    void aCopyIsIncompleteIfANewNodeIsFarSmallerThanTheOldAndTheOtherNewOnes(
            long gibibytes, long ofOther, boolean isIncomplete) {
        ring.addNode("127.0.2.2", FakeRing.NEW);
        ring.nodes.forEach(node -> node.bytesOfShop = (node.datacenter.equals(FakeRing.NEW) ? ofOther : 100) << 30);
        ring.newNode.bytesOfShop = gibibytes << 30;

        assertThat(checkCopy(1).contains(LossEvent.Cause.INCOMPLETE_COPY)).isEqualTo(isIncomplete);
    }

    @Test
    void anUnreadableSampleCountsAsALoss() {
        assertThat(checkCopy(100)).contains(LossEvent.Cause.SAMPLE_DIFFERS);
        assertThat(ring.repairs).isEmpty();
    }

    private List<LossEvent.Cause> checkCopy(int polls) {
        run.isDoneWithin(
                polls,
                new VerifyDatacenterHandler(connections),
                new CassandraStep.VerifyDatacenter(FakeRing.NEW, FakeRing.OLD, List.of("shop")));
        return LossLog.find(notes).orElseThrow().events().stream()
                .map(LossEvent::cause)
                .toList();
    }
}
