package io.convoy.engine.kafka.partitions;

import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokerIds;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokersWithoutRacks;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.healthyPartition;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.RunId;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.connection.SimulatedAdmin;
import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import io.convoy.engine.kafka.placement.SourceAndDestination;
import io.convoy.engine.kafka.reassignment.CopyRates;
import io.convoy.engine.kafka.reassignment.ReassignmentFixtures;
import io.convoy.engine.kafka.reassignment.ReassignmentOperation;
import io.convoy.engine.kafka.reassignment.ReassignmentPlan;
import io.convoy.engine.kafka.reassignment.ReassignmentPlanner;
import io.convoy.engine.kafka.reassignment.ReassignmentRequest;
import io.convoy.engine.kafka.reassignment.ReassignmentResult;
import io.convoy.engine.kafka.reassignment.ReassignmentScheduler;
import io.convoy.engine.kafka.reassignment.SimulatedCluster;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** An operator changes the replicas of a partition after the last full scan of the cluster. */
class ReplicaChangesBetweenScansTest {

    private static final PartitionId ORDERS = new PartitionId("orders", 0);
    private static final MovePartitions STEP =
            new MovePartitions(List.of(1, 2), List.of(11, 12), true, 3, Optional.empty());

    private final ReassignmentRequest request = ReassignmentFixtures.initialRequest(
            List.of(healthyPartition("orders", 0, "1GiB", 1)),
            new SourceAndDestination(brokersWithoutRacks(1, 2), brokersWithoutRacks(11, 2)));
    private final ReassignmentPlan plan = ReassignmentFixtures.plan(request);
    private final SimulatedCluster cluster = new SimulatedCluster(request, new CopyRates(1, 1));
    private final LiveCluster liveCluster = new SimulatedAdmin(cluster, request.sides()).liveCluster();
    private final TrackedReassignment reassignment = new TrackedReassignment(
            STEP,
            request,
            plan,
            new KafkaView("id", liveCluster.readLiveBrokers().brokers(), request.partitions()),
            Instant.EPOCH,
            Instant.EPOCH.plus(Duration.ofDays(1)));

    @Test
    void aWaitingPartitionIsReadAgainBeforeItsReplicasAreReplaced() {
        List<ReassignmentOperation> operations = nextOperations();
        assertThat(reassignment.findChangedPartitions(operations, liveCluster)).isEmpty();

        reassign(1, 2);

        assertThat(reassignment.findChangedPartitions(operations, liveCluster)).containsExactly(ORDERS);
    }

    @Test
    void noReplicaIsAddedToAListThatNoScanHasStored() {
        cluster.kafka().execute(nextOperations());
        reassign(2);
        assertThat(reassignment.tryRefresh(STEP, liveCluster, Instant.EPOCH)).isTrue();

        assertThat(reassignment.findChangedPartitions(nextOperations(), liveCluster))
                .containsExactly(ORDERS);
    }

    @Test
    void aMovingPartitionThatGetsAnotherReplicaCausesAFullScan() {
        cluster.kafka().execute(nextOperations());
        assertThat(reassignment.tryRefresh(STEP, liveCluster, Instant.EPOCH)).isTrue();

        reassign(11, 1, 2);

        assertThat(reassignment.tryRefresh(STEP, liveCluster, Instant.EPOCH)).isFalse();
    }

    @Test
    void aChangedReplicationFactorCountsOnlyWhenItLasts() {
        ReplicationFactorChanges changes = new ReplicationFactorChanges();
        RunId run = new RunId(UUID.randomUUID());
        ReassignmentRequest unchanged =
                new ReassignmentRequest(request.partitions(), request.sides(), plan.decision(), request.options());
        ReassignmentRequest raised = unchanged.withPartitions(List.of(healthyPartition("orders", 0, "1GiB", 1, 2)));
        Instant later = Instant.EPOCH.plus(ReplicationFactorChanges.CONFIRMATION_TIME);

        assertThat(changes.findUnconfirmed(run, raised, Instant.EPOCH)).containsExactly(ORDERS);
        assertThat(changes.findUnconfirmed(run, unchanged, Instant.EPOCH)).isEmpty();
        assertThat(changes.findUnconfirmed(run, raised, later)).containsExactly(ORDERS);
        assertThat(changes.findUnconfirmed(run, raised, later.plus(ReplicationFactorChanges.CONFIRMATION_TIME)))
                .isEmpty();
    }

    @Test
    void anotherToolsRunningReassignmentIsNotAwaitedAsAChangedFactor() {
        Replicas replicas = new Replicas(
                brokerIds(2, 12, 1, 11),
                Optional.of(new BrokerId(1)),
                Set.copyOf(brokerIds(1, 2)),
                Set.copyOf(brokerIds(11, 12)),
                Set.of());
        PartitionState before = request.partitions().get(0);
        PartitionState moving =
                new PartitionState(ORDERS, replicas, before.size(), before.minInSync(), replicas, before.topicId());
        ReassignmentRequest contested =
                new ReassignmentRequest(List.of(moving), request.sides(), plan.decision(), request.options());
        assertThat(contested.hasChangedReplicationFactor(moving)).isTrue();

        assertThat(new ReplicationFactorChanges().findUnconfirmed(RunId.random(), contested, Instant.EPOCH))
                .isEmpty();
        assertThat(ReassignmentPlanner.plan(contested)).isInstanceOf(ReassignmentResult.Refused.class);
    }

    private List<ReassignmentOperation> nextOperations() {
        return reassignment.nextOperations(
                new StepMemory<>(Optional.empty()), ReassignmentScheduler.Holds.NONE, Instant.EPOCH);
    }

    private void reassign(int... brokers) {
        cluster.kafka()
                .execute(List.of(new ReassignmentOperation.Finish(new Assignment(Map.of(ORDERS, brokerIds(brokers))))));
    }
}
