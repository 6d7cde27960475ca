package io.convoy.aftercare;

import io.convoy.base.ClusterName;
import io.convoy.execution.run.Run;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import java.util.stream.Stream;

/**
 * A cluster whose migration has succeeded.
 *
 * @param run the run that moved it; the move lasted from the run's {@code createdAt} to its {@code changedAt}
 * @param before the inventory entry as it was before the move, with the old datacenters and the migration target. Once
 *     the cluster has been given a target for a further migration, this equals {@code after}.
 * @param after the current inventory entry
 */
public record MovedCluster(Run run, ChangePlan plan, Cluster before, Cluster after) {

    public ClusterName name() {
        return run.cluster();
    }

    /** Returns whether the cluster has no real nodes, as in the sandbox. */
    public boolean isSimulated() {
        return isPretended() && SimulatedClusters.isUnreachable(after);
    }

    /** Returns whether the run only rehearsed the migration of a real cluster, which therefore needs no aftercare. */
    boolean isRehearsal() {
        return isPretended() && !isSimulated();
    }

    private boolean isPretended() {
        return plan.strategy().equals(SimulatedClusters.STRATEGY);
    }

    /** Returns the plan's forward steps of the given type. */
    public <S extends Step> Stream<S> listSteps(Class<S> type) {
        return plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(type::isInstance)
                .map(type::cast);
    }
}
