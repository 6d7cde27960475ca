package io.convoy.kafka.placement;

import io.convoy.kafka.model.Assignment;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.PartitionState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The replica assignment chosen by an earlier planning pass, which later passes reuse instead of choosing again.
 *
 * @param from the replicas of each partition before the migration
 * @param to the replicas of each partition after the migration
 */
public record AssignmentDecision(Assignment from, Assignment to) {

    public static final AssignmentDecision NOTHING = new AssignmentDecision(Assignment.NONE, Assignment.NONE);

    /** Returns the decision for the rollback, with both assignments swapped. */
    public AssignmentDecision reversed() {
        return new AssignmentDecision(to, from);
    }

    /**
     * Returns the decision without these brokers, so that reassignments that were started without them still match it.
     */
    public AssignmentDecision without(Set<BrokerId> lost) {
        return lost.isEmpty() ? this : new AssignmentDecision(from.without(lost), to.without(lost));
    }

    /** Returns whether the partition's running reassignment follows from this decision, in either direction. */
    public boolean explains(PartitionState partition) {
        Set<BrokerId> before = new HashSet<>(from.of(partition.id()).orElse(List.of()));
        Set<BrokerId> after = new HashSet<>(to.of(partition.id()).orElse(List.of()));
        Set<BrokerId> wanted = new HashSet<>(partition.replicas().assigned());
        wanted.removeAll(partition.replicas().removing());
        Set<BrokerId> strangers = new HashSet<>(partition.replicas().assigned());
        strangers.removeAll(before);
        strangers.removeAll(after);
        return strangers.isEmpty() && (wanted.containsAll(before) || wanted.containsAll(after));
    }
}
