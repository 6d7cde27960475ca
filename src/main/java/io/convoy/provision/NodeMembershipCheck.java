package io.convoy.provision;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether nodes still hold data or a role in their cluster. Such nodes are never stopped permanently or deleted,
 * even on a retry. Each engine implements this for its software.
 */
public interface NodeMembershipCheck {

    /** Returns whether this check handles clusters of the given software. */
    boolean supportsSoftware(String software);

    /**
     * Reads the cluster and returns what must happen before these nodes may be deleted, or empty if they hold nothing
     * any more. It may start the action that releases them.
     *
     * @param step the step, all of whose nodes are about to be deleted
     * @param nodes the step's nodes to check
     */
    Optional<Outcome> findDeletionObstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes);

    /**
     * Like {@link #findDeletionObstacle}, but for roles that end only with the process, such as voting or receiving new
     * data. It may stop the nodes while keeping their disks, so it is called only if no other obstacle remains.
     */
    default Optional<Outcome> withdrawNodes(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        return Optional.empty();
    }
}
