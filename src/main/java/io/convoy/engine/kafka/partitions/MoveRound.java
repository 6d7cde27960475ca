package io.convoy.engine.kafka.partitions;

import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import java.util.Optional;

/**
 * One pass over the partitions that existed when it was planned. Partitions that are created later wait for the next
 * round, and after the last round for {@link LateReplicaTask}. Otherwise the step would never end on a cluster in
 * which topics are created all the time.
 */
record MoveRound(int number, boolean isPlanned) {

    static final MoveRound FIRST = new MoveRound(1, false);

    private static final int LAST_NUMBER = 3;

    /** Returns this round's partitions, and those that another tool reassigns, for which the move must wait. */
    KafkaView selectPartitions(KafkaView view, AssignmentDecision decision) {
        return isPlanned
                ? view.filterPartitions(partition -> partition.replicas().isBeingReassigned()
                        || decision.to().findReplicas(partition.id()).isPresent())
                : view;
    }

    MoveRound markPlanned() {
        return new MoveRound(number, true);
    }

    Optional<MoveRound> findNext() {
        return number < LAST_NUMBER ? Optional.of(new MoveRound(number + 1, false)) : Optional.empty();
    }
}
