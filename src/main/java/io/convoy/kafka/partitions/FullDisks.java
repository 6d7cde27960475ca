package io.convoy.kafka.partitions;

import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.model.Assignment;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.Disk;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.reassignment.ReassignmentOperation;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Detects destination disks with so little free space that a copy could fill them. A broker with a full disk stops. */
record FullDisks(MovePartitions step, KafkaView view) {

    /**
     * Cancels the reassignments that copy to brokers with a full disk, and returns a blocker that names the disks.
     * Cancelling removes no existing replica.
     */
    List<Objection> relieve(LiveCluster live) {
        List<Disk> full = full();
        if (full.isEmpty()) {
            return List.of();
        }
        List<PartitionId> copied = copiedTo(full.stream().map(Disk::broker).collect(Collectors.toSet()));
        if (!copied.isEmpty()) {
            live.cancel(copied);
        }
        return List.of(new Objection(
                "Almost no space is left in " + Objection.names(full) + ", so copies to them were cancelled",
                "Give them larger disks, or shorten the retention. Convoy continues automatically"));
    }

    /** Returns whether these operations would copy a replica to a broker with a full disk. */
    boolean wouldGet(List<ReassignmentOperation> next) {
        return next.stream()
                .map(operation -> operation.match(
                        ReassignmentOperation.Add::replicas,
                        elect -> Assignment.NONE,
                        ReassignmentOperation.Finish::replicas))
                .anyMatch(this::wouldGet);
    }

    private boolean wouldGet(Assignment next) {
        Set<BrokerId> full = full().stream().map(Disk::broker).collect(Collectors.toSet());
        return view.partitions().stream().anyMatch(partition -> next.of(partition.id()).orElse(List.of()).stream()
                .anyMatch(broker ->
                        full.contains(broker) && !partition.replicas().present().contains(broker)));
    }

    private List<Disk> full() {
        return view.disks().stream()
                .filter(disk -> disk.isFull()
                        && step.destination().contains(disk.broker().value()))
                .toList();
    }

    private List<PartitionId> copiedTo(Set<BrokerId> brokers) {
        return view.partitions().stream()
                .filter(partition -> partition.replicas().adding().stream().anyMatch(brokers::contains))
                .map(PartitionState::id)
                .toList();
    }
}
