package io.convoy.kafka.reassignment;

import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.Traffic;
import io.convoy.kafka.placement.AssignmentDecision;
import io.convoy.kafka.placement.SourceAndDestination;
import java.util.Comparator;
import java.util.List;

/**
 * Everything that a plan is made from.
 *
 * @param partitions all of the cluster, internal topics included
 * @param settled what an earlier plan has decided; {@link AssignmentDecision#NOTHING} for the first
 * @param traffic what clients write to partitions that are not settled, as far as it is known
 */
public record ReassignmentRequest(
        List<PartitionState> partitions,
        SourceAndDestination sides,
        AssignmentDecision settled,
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
            AssignmentDecision settled,
            ReassignmentOptions options) {
        this(partitions, sides, settled, options, Traffic.UNKNOWN);
    }

    /** The same for these partitions, as they are now. */
    public ReassignmentRequest of(List<PartitionState> some) {
        return new ReassignmentRequest(
                some.stream().map(partition -> partition.without(sides.lost())).toList(), sides, settled, options);
    }

    /** Asks for the way back: every settled partition returns to where it was, later ones leave the destination too. */
    ReassignmentRequest undo() {
        return new ReassignmentRequest(partitions, sides.swapped(), settled.reversed(), options);
    }
}
