package io.convoy.migration.provision;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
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
     * Asks the server that runs at the address who it is, and changes nothing. A server that does not answer is {@link
     * NodeIdentity.Unknown}; a failure to read the rest of the cluster is thrown.
     */
    NodeIdentity identifyNode(StepContext context, RetireNodes step, PlannedNode node, String address);

    /** Returns whether a node of the step stops answering once the others have stopped, as in a cluster that loses its quorum. */
    default boolean needsPeersToAnswer(StepContext context, RetireNodes step) {
        return false;
    }

    /** Describes the members that are down and that the step does not delete. A silent machine may be one of them. */
    List<String> listDownMembers(StepContext context, RetireNodes step);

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

    /**
     * Returns why the cluster needs a node that a finished run has stopped and kept. An operator may have started it since.
     *
     * @param cluster the inventory's entry after the move
     */
    default Optional<String> findUseOfKeptNode(Cluster cluster, PlannedNode node) {
        return Optional.empty();
    }
}
