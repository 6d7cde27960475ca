package io.convoy.provision;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether nodes still hold data or a role in their cluster. Such nodes are never stopped permanently or deleted,
 * even when a step is retried. Implementations are specific to a server software, such as Cassandra or Kafka.
 */
public interface NodeMembershipCheck {

    /** Returns whether this check handles clusters of the given software. */
    boolean supportsSoftware(String software);

    /**
     * Reads the cluster and returns what must happen before these nodes may be deleted, or empty if they no longer hold
     * data or a role. This method may itself start the action that removes the nodes from the cluster.
     *
     * @param step the step, all of whose nodes are about to be deleted
     * @param nodes the step's nodes to check
     */
    Optional<Outcome> findDeletionObstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes);

    /**
     * Ends the roles that a node keeps as long as its process runs, such as voting in a quorum or receiving new data.
     * Like {@link #findDeletionObstacle}, it returns what still prevents the deletion, or empty if nothing does. It may
     * stop the nodes while keeping their disks, so it is called only after every other check has passed.
     */
    default Optional<Outcome> withdrawNodes(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        return Optional.empty();
    }
}
