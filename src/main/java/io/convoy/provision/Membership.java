package io.convoy.provision;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import java.util.List;
import java.util.Optional;

/**
 * Knows whether nodes still hold or decide anything in their cluster: such a node is never stopped for good, nor its disk
 * discarded, whoever retries. Each engine has one for its software.
 */
public interface Membership {

    /** Whether it knows clusters of this software. */
    boolean knows(String software);

    /**
     * What has to come before these nodes may be discarded, looked at in this very moment; empty when they hold nothing of their
     * cluster any more. It may begin what lets them go.
     *
     * @param step all of whose nodes are about to go
     * @param nodes those of them that are asked about
     */
    Optional<Outcome> obstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes);

    /**
     * The same for what ends only with their processes: votes, and being given new data. It may stop them, keeping their disks, so it
     * is asked only when nothing else stands in the way.
     */
    default Optional<Outcome> withdrawal(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        return Optional.empty();
    }
}
