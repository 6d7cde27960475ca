package io.convoy.engine.kafka.partitions;

import io.convoy.common.base.RunId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.engine.kafka.placement.InterruptedPartitions;
import java.util.List;

/**
 * Stores the original and the target replicas of each partition that a run moves. The targets are chosen once and
 * stored, so that another Convoy instance can continue the same reassignment and a rollback can reverse it.
 */
public interface AssignmentDecisions {

    /**
     * Returns the original and target replica assignments stored for a run, or {@link AssignmentDecision#NONE} if there
     * are none.
     */
    AssignmentDecision load(RunId run);

    void save(RunId run, AssignmentDecision decision);

    /** Finds the partitions that these abandoned runs were moving. */
    default InterruptedPartitions findInterrupted(List<RunId> runs, KafkaView view, List<Integer> oldBrokers) {
        return new InterruptedPartitions(
                view, oldBrokers, runs.stream().map(this::load).toList());
    }
}
