package io.convoy.kafka.partitions;

import io.convoy.base.RunId;
import io.convoy.kafka.placement.AssignmentDecision;

/**
 * Stores the original and the target replicas of each partition of a run. The decision is made once, so that another
 * instance can continue the run and a rollback can reverse it.
 */
public interface AssignmentDecisions {

    /** Returns the stored decision of a run, or {@link AssignmentDecision#NONE} if there is none. */
    AssignmentDecision load(RunId run);

    void save(RunId run, AssignmentDecision decision);
}
