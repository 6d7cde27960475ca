package io.convoy.kafka.reassignment;

import io.convoy.kafka.placement.AssignmentDecision;
import io.convoy.kafka.placement.Balance;
import java.util.List;

/**
 * The plan that takes a cluster's replicas from their current brokers to their target.
 *
 * @param decision the original and the target replicas of every partition; the caller must store it and pass it to
 *     every later planning pass
 * @param pending the partitions that have not reached their target, in priority order; the input of {@link
 *     ReassignmentScheduler}
 * @param forecast the amount of data that the plan copies
 * @param balance how evenly the target loads the destination
 */
public record ReassignmentPlan(
        AssignmentDecision settled, List<PartitionTransition> open, Forecast forecast, Balance balance) {

    public ReassignmentPlan {
        open = List.copyOf(open);
    }

    public boolean isComplete() {
        return open.isEmpty();
    }
}
