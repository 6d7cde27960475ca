package io.convoy.engine.kafka.partitions;

import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokerIds;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.healthyPartition;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.connection.SimulatedAdmin;
import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.Disk;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import io.convoy.engine.kafka.reassignment.ReassignmentOperation;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FullDiskCheckTest {

    private static final PartitionState ORDERS = healthyPartition("orders", 0, "1GiB", 4, 1, 2);

    private static final Disk FULL =
            new Disk(new BrokerId(1), "/data", 99L << 30, Optional.of(100L << 30), Optional.of(1L), Optional.empty());

    @Test
    void onlyMissingReplicasCountAsCopiesToAFullDisk() {

        FullDiskCheck back = new FullDiskCheck(
                new MovePartitions(List.of(4), List.of(1, 2, 3), false, 3, Optional.empty()),
                new KafkaView(
                        "payments",
                        List.of(),
                        List.of(ORDERS, healthyPartition("fresh", 0, "1GiB", 4)),
                        List.of(FULL)));

        assertThat(back.wouldCopyToFullDisk(finish(ORDERS, 1, 2, 3))).isFalse();
        assertThat(back.wouldCopyToFullDisk(finish(healthyPartition("fresh", 0, "1GiB", 4), 1)))
                .isTrue();
    }

    @Test
    void aCopyThatHoldsTheOnlyInSyncReplicaIsNotCancelled() {
        List<String> cancelled = new ArrayList<>();
        FullDiskCheck check = new FullDiskCheck(
                new MovePartitions(List.of(4), List.of(1, 2), false, 3, Optional.empty()),
                new KafkaView(
                        "payments",
                        List.of(),
                        List.of(copyLedBy("old-leads", 4), copyLedBy("new-leads", 2)),
                        List.of(FULL)));

        assertThat(check.cancelCopiesToFullDisks(SimulatedAdmin.recordReassignments(cancelled)))
                .hasSize(1);
        assertThat(cancelled).containsExactly("old-leads-0");
    }

    /** Returns a partition that is being copied from broker 4 to 1 and 2, and of which only the leader is in sync. */
    private static PartitionState copyLedBy(String topic, int leader) {
        Replicas replicas = new Replicas(
                brokerIds(1, 2, 4),
                Optional.of(new BrokerId(leader)),
                Set.of(new BrokerId(leader)),
                Set.copyOf(brokerIds(1, 2)),
                Set.of());
        return new PartitionState(new PartitionId(topic, 0), replicas, ORDERS.size(), 1);
    }

    private static List<ReassignmentOperation> finish(PartitionState partition, int... target) {
        return List.of(new ReassignmentOperation.Finish(new Assignment(Map.of(partition.id(), brokerIds(target)))));
    }
}
