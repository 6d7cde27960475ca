package io.convoy.engine.kafka.reassignment;

import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Traffic;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.engine.kafka.placement.SourceAndDestination;
import java.util.Comparator;
import java.util.List;

/**
 * The input of the {@link ReassignmentPlanner}, which plans how all replicas of a Kafka cluster move to other brokers.
 *
 * @param partitions all partitions of the cluster, including those of internal topics
 * @param sides the brokers that are to be emptied and the brokers that receive their replicas
 * @param decision the original and the target replicas that an earlier planning pass chose; {@link
 *     AssignmentDecision#NONE} for the first pass
 * @param traffic the known client traffic of the partitions whose target replicas have yet to be chosen
 */
public record ReassignmentRequest(
        List<PartitionState> partitions,
        SourceAndDestination sides,
        AssignmentDecision decision,
        ReassignmentOptions options,
        Traffic traffic) {

    public ReassignmentRequest {
        partitions = partitions.stream()
                .sorted(Comparator.comparing(PartitionState::id))
                .toList();
        for (int i = 1; i < partitions.size(); i++) {
            if (partitions.get(i).id().equals(partitions.get(i - 1).id())) {
                throw new IllegalArgumentException(partitions.get(i).id() + " is named twice");
            }
        }
    }

    public ReassignmentRequest(
            List<PartitionState> partitions,
            SourceAndDestination sides,
            AssignmentDecision decision,
            ReassignmentOptions options) {
        this(partitions, sides, decision, options, Traffic.UNKNOWN);
    }

    /** Returns the same request for only these partitions, in their current state. */
    public ReassignmentRequest withPartitions(List<PartitionState> currentPartitions) {
        return new ReassignmentRequest(
                currentPartitions.stream()
                        .map(partition -> partition.withoutBrokers(sides.lostBrokers()))
                        .toList(),
                sides,
                decision,
                options);
    }

    public boolean hasOutdatedDecision(PartitionState partition) {
        return decision.isOutdatedFor(partition, sides.lostBrokers());
    }

    public boolean hasChangedReplicationFactor(PartitionState partition) {
        return decision.hasChangedReplicationFactor(partition, sides.lostBrokers());
    }

    /** Returns the same request without the decisions for recreated topics and changed replication factors. */
    public ReassignmentRequest withoutOutdatedDecisions() {
        return new ReassignmentRequest(
                partitions,
                sides,
                decision.withoutOutdated(partitions, sides.lostBrokers())
                        .withRequestedFactors(partitions, sides.lostBrokers()),
                options,
                traffic);
    }

    /**
     * Returns the request for a rollback. Every partition in the stored assignment decision returns to its original
     * brokers, and partitions that were created after that decision move to the source brokers too.
     */
    ReassignmentRequest reversed() {
        return new ReassignmentRequest(partitions, sides.swapped(), decision.reversed(), options);
    }
}
