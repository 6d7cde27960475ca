package io.convoy.engine.kafka.partitions;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.Disk;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.reassignment.ReassignmentOperation;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Detects destination disks with so little free space that a copy could fill them. A broker with a full disk stops. */
record FullDiskCheck(MovePartitions step, KafkaView view) {

    /**
     * Cancels the reassignments that copy to brokers with a full disk, and returns a blocker that names the disks.
     * Cancelling deletes the added replicas, so a partition without another in-sync replica is left alone.
     */
    List<MigrationBlocker> cancelCopiesToFullDisks(LiveCluster liveCluster) {
        List<Disk> fullDisks = listFullDisks();
        if (fullDisks.isEmpty()) {
            return List.of();
        }
        List<PartitionId> copyingPartitions =
                listRedundantCopiesTo(fullDisks.stream().map(Disk::broker).collect(Collectors.toSet()));
        if (!copyingPartitions.isEmpty()) {
            Set<Deletable> redundant = copyingPartitions.stream()
                    .map(id -> new Deletable.AddedReplicas(id.topic(), id.partition()))
                    .collect(Collectors.toSet());
            DeletionProof.issue(redundant::contains, proof -> {
                liveCluster.cancelReassignments(copyingPartitions, proof);
                return copyingPartitions;
            });
        }
        return List.of(new MigrationBlocker(
                "Almost no space is left in " + MigrationBlocker.abbreviateList(fullDisks)
                        + ", so copies to them were cancelled",
                "Give them larger disks, or shorten the retention. Convoy continues automatically"));
    }

    /** Returns whether these operations would copy a replica to a broker with a full disk. */
    boolean wouldCopyToFullDisk(List<ReassignmentOperation> operations) {
        return operations.stream()
                .map(operation -> operation.match(
                        ReassignmentOperation.Add::replicas,
                        elect -> Assignment.NONE,
                        ReassignmentOperation.Finish::replicas))
                .anyMatch(this::wouldCopyToFullDisk);
    }

    private boolean wouldCopyToFullDisk(Assignment assignment) {
        Set<BrokerId> fullBrokers = listFullDisks().stream().map(Disk::broker).collect(Collectors.toSet());
        return view.partitions().stream()
                .anyMatch(partition -> assignment.findReplicas(partition.id()).orElse(List.of()).stream()
                        .anyMatch(broker -> fullBrokers.contains(broker)
                                && !partition.replicas().existing().contains(broker)));
    }

    private List<Disk> listFullDisks() {
        return view.disks().stream()
                .filter(disk -> disk.isFull()
                        && step.destination().contains(disk.broker().value()))
                .toList();
    }

    private List<PartitionId> listRedundantCopiesTo(Set<BrokerId> brokers) {
        return view.partitions().stream()
                .filter(partition -> partition.replicas().adding().stream().anyMatch(brokers::contains))
                .filter(partition -> partition.replicas().existing().stream()
                        .anyMatch(partition.replicas().inSync()::contains))
                .map(PartitionState::id)
                .toList();
    }
}
