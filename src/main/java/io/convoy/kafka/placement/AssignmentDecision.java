package io.convoy.kafka.placement;

import io.convoy.kafka.model.Assignment;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.PartitionState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What an earlier planning has decided, so that a later one goes on with it instead of deciding anew.
 *
 * @param from where each partition was before the move
 * @param to where it shall be after it
 */
public record AssignmentDecision(Assignment from, Assignment to) {

    public static final AssignmentDecision NOTHING = new AssignmentDecision(Assignment.NONE, Assignment.NONE);

    /** The same decision for the way back. */
    public AssignmentDecision reversed() {
        return new AssignmentDecision(to, from);
    }

    /** The same with nothing on these brokers: what is under way without them belongs to it too. */
    public AssignmentDecision without(Set<BrokerId> lost) {
        return lost.isEmpty() ? this : new AssignmentDecision(from.without(lost), to.without(lost));
    }

    /** Whether a running reassignment of this partition is a part of this decision, on the way there or back. */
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
