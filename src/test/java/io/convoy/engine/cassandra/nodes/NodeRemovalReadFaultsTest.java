package io.convoy.engine.cassandra.nodes;

import static io.convoy.engine.cassandra.connection.FakeRing.NEW;
import static io.convoy.engine.cassandra.connection.FakeRing.OLD;
import static io.convoy.engine.cassandra.model.TestClusters.perDatacenter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.convoy.ReadFaults;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.FakeCassandraConnections;
import io.convoy.engine.cassandra.connection.FakeRing;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.GuardedStep;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.DeliverHints;
import io.convoy.migration.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.ChangePlan;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Injects faults into the CQL and JMX reads of the handlers that remove nodes or replicas, without their guards. */
class NodeRemovalReadFaultsTest {

    private static final Cluster CLUSTER = TestClusters.orders();
    private static final ChangePlan PLAN = new AddDatacenterPlanBuilder(TestClusters.POLICY)
            .buildPlan("lab", CLUSTER, Optional.of(TestClusters.ring()));

    private final FakeRing ring = new FakeRing();

    @AutoClose
    private final FakeCassandraConnections connections = new FakeCassandraConnections(CLUSTER);

    @Test
    void aDatacenterLeavesOnlyWhenNoKeyspaceNeedsIt() {
        ReadFaults.assertNeverAllowed(this::leavesDatacenter);

        ring.keyspaces.put("shop", perDatacenter(NEW, 3));
        assertThat(leavesDatacenter(ReadFaults.none())).isTrue();
        assertThat(ring.changes).containsExactly("decommission on " + ring.oldNode.address);
    }

    @Test
    void aLiveNodeWhoseJmxIsDownIsNeitherRemovedNorReportedAsGone() {
        ring.keyspaces.put("shop", perDatacenter(NEW, 3));
        assertThat(decommissions(ReadFaults.none())).isTrue();

        ring.oldNode.answersJmx = false;
        ReadFaults.assertNeverAllowed(this::decommissions);
    }

    @Test
    void aDeadNodeIsRemovedOnlyWhenAllLiveNodesListIt() {
        ring.keyspaces.put("shop", perDatacenter(NEW, 3));
        ring.oldNode.isUp = false;
        ring.oldNode.answersJmx = false;
        ring.addNode("127.0.2.2", NEW);
        FakeRing.Node lateNode = ring.nodes.get(2);

        lateNode.unknownMembers.add(ring.oldNode);
        assertThat(decommissions(ReadFaults.none())).isFalse();

        lateNode.unknownMembers.clear();
        assertThat(decommissions(ReadFaults.none())).isTrue();
        assertThat(ring.changes).containsExactly("removeNode on " + ring.newNode.address);
    }

    @Test
    void aNodeDoesNotLeaveWithoutAProof() {
        ring.keyspaces.put("shop", perDatacenter(NEW, 3));
        StepContext unguarded = start(Direction.FORWARD).nextContext().withProof(DeletionProof.NONE);

        assertThatIllegalStateException()
                .isThrownBy(() -> new LeaveDatacenterHandler(connect(ReadFaults.none()))
                        .advance(new LeaveDatacenter(OLD), unguarded, new StepMemory<>(Optional.empty())))
                .withMessageContaining("the member " + ring.oldNode.address);
        assertThat(ring.changes).isEmpty();
    }

    @Test
    void addingReplicasIsNotSkippedAndRemovesNoOthers() {
        ring.keyspaces.put("shop", perDatacenter(OLD, 3));
        ReadFaults.assertNeverAllowed(faults -> {
            ring.changes.clear();
            boolean isDone = start(Direction.FORWARD)
                    .isDoneWithin(
                            1,
                            new SetReplicationHandler(connect(faults)),
                            new SetReplication("shop", perDatacenter(OLD, 3, NEW, 3)));
            return isDone || ring.changes.stream().anyMatch(statement -> !statement.contains(OLD));
        });
    }

    /** The guard before the withdrawal cross-checks the list of pending hints with the node's counters. */
    @Test
    void aRollbackWaitsForAPendingHint() {
        assertThat(deliversHints(ReadFaults.none())).isTrue();

        ring.oldNode.pendingHints = 1;
        ReadFaults.assertAllowedOnlyIfEmpty("CQL of " + ring.oldNode.address, this::deliversHints);
    }

    @Test
    void aRollbackDoesNotTakeNodesWithoutJmxForDown() {
        ring.oldNode.pendingHints = 1;
        ring.nodes.forEach(node -> node.answersJmx = false);

        assertThat(deliversHints(ReadFaults.none())).isFalse();
    }

    private boolean leavesDatacenter(ReadFaults faults) {
        ring.changes.clear();
        return start(Direction.FORWARD)
                        .isDoneWithin(1, new LeaveDatacenterHandler(connect(faults)), new LeaveDatacenter(OLD))
                || !ring.changes.isEmpty();
    }

    private boolean decommissions(ReadFaults faults) {
        ring.changes.clear();
        DecommissionNode step = new DecommissionNode(ring.oldNode.address, OLD, true);
        return start(Direction.FORWARD).isDoneWithin(1, new DecommissionNodeHandler(connect(faults)), step)
                || !ring.changes.isEmpty();
    }

    private boolean deliversHints(ReadFaults faults) {
        return start(Direction.BACK).isDoneWithin(2, new DeliverHintsHandler(connect(faults)), new DeliverHints(OLD));
    }

    private static GuardedStep start(Direction direction) {
        return new GuardedStep(PLAN, CLUSTER, "replicate-shop", direction, Duration.ofSeconds(20));
    }

    private CassandraConnections connect(ReadFaults faults) {
        return connections.reconnect(ring, ring.newNode, faults);
    }
}
