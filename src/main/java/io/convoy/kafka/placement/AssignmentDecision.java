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

    public static final AssignmentDecision NONE = new AssignmentDecision(Assignment.NONE, Assignment.NONE);

    /** Returns the decision for the rollback, with both assignments swapped. */
    public AssignmentDecision reversed() {
        return new AssignmentDecision(to, from);
    }

    /**
     * Returns a copy in which the given lost brokers are removed from the original and the target replica lists. A
     * reassignment that was started without those brokers matches the copy, so it is still recognised as following this
     * decision.
     */
    public AssignmentDecision withoutBrokers(Set<BrokerId> lostBrokers) {
        return lostBrokers.isEmpty()
                ? this
                : new AssignmentDecision(from.withoutBrokers(lostBrokers), to.withoutBrokers(lostBrokers));
    }

    /** Returns whether the partition's running reassignment carries out this decision or rolls it back. */
    public boolean explainsReassignment(PartitionState partition) {
        Set<BrokerId> before = new HashSet<>(from.findReplicas(partition.id()).orElse(List.of()));
        Set<BrokerId> after = new HashSet<>(to.findReplicas(partition.id()).orElse(List.of()));
        Set<BrokerId> runningTarget = new HashSet<>(partition.replicas().assigned());
        runningTarget.removeAll(partition.replicas().removing());
        Set<BrokerId> unknownBrokers = new HashSet<>(partition.replicas().assigned());
        unknownBrokers.removeAll(before);
        unknownBrokers.removeAll(after);
        return unknownBrokers.isEmpty() && (runningTarget.containsAll(before) || runningTarget.containsAll(after));
    }
}
