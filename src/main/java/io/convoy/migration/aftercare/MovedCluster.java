package io.convoy.migration.aftercare;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import java.time.Duration;
import java.util.Optional;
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

    /** Returns whether the cluster is one of a sandbox's, which have no real nodes. */
    public boolean isSimulated() {

        return plan.strategy().equals(SimulatedClusters.STRATEGY);
    }

    /** Returns whether the approved target lets aftercare start its own work. A further target has no say in that. */
    public boolean isUnattended() {
        return !isSimulated() && !before.equals(after) && GateWaits.of(before).waivesPointOfNoReturn();
    }

    /** Returns whether the run has left the old cluster running. */
    public boolean keepsSource() {
        return listSteps(Step.class).anyMatch(step -> step.traits().has(StepTrait.Flag.KEEPS_SOURCE));
    }

    /** Returns how long the old nodes keep their data after the run, or empty if the run has deleted it. */
    public Optional<Duration> findKeepOldData() {
        return plan.outline().stream(StepTrait.KeepsOldData.class)
                .map(StepTrait.KeepsOldData::duration)
                .findFirst();
    }

    /** Returns the plan's forward steps of the given type. */
    public <S extends Step> Stream<S> listSteps(Class<S> type) {
        return plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(type::isInstance)
                .map(type::cast);
    }
}
