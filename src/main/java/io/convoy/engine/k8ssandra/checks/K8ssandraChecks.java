package io.convoy.engine.k8ssandra.checks;

import static io.convoy.migration.execution.guard.CheckRow.BACK;
import static io.convoy.migration.execution.guard.CheckRow.BOTH;
import static io.convoy.migration.execution.guard.CheckRow.FORWARD;
import static io.convoy.migration.execution.guard.CheckRow.decorator;
import static io.convoy.migration.execution.guard.CheckRow.precondition;
import static io.convoy.migration.execution.guard.CheckRow.preparation;
import static io.convoy.migration.execution.guard.StepSelector.GATES;
import static io.convoy.migration.execution.guard.StepSelector.after;
import static io.convoy.migration.execution.guard.StepSelector.at;

import io.convoy.engine.k8ssandra.clusters.ClusterOwnerCheck;
import io.convoy.engine.k8ssandra.clusters.FinishedDeletionCheck;
import io.convoy.engine.k8ssandra.clusters.KeptVolumesCheck;
import io.convoy.engine.k8ssandra.clusters.ServiceBriefer;
import io.convoy.engine.k8ssandra.operators.DecommissionPause;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.CheckTable;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.KubernetesStep;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.migration.plan.model.KubernetesStep.DetachCluster;
import io.convoy.migration.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.migration.plan.model.KubernetesStep.PauseOperators;
import io.convoy.migration.plan.model.KubernetesStep.RetireCluster;
import jakarta.inject.Singleton;
import java.util.List;

/** The checks that a move to K8ssandra has in addition to Cassandra's. */
@Singleton
final class K8ssandraChecks implements CheckTable {

    @Override
    public List<String> strategies() {
        return List.of(MigrationTarget.K8SSANDRA);
    }

    @Override
    public boolean mayPlan(Class<?> stepType) {
        return KubernetesStep.class.isAssignableFrom(stepType);
    }

    @Override
    public List<CheckRow> rows() {
        return List.of(
                precondition(ClusterOwnerCheck.class, BOTH, at(ApplyCluster.class, DeleteCluster.class)),
                precondition(FinishedDeletionCheck.class, BACK, at(DeleteCluster.class)),
                preparation(
                        KeptVolumesCheck.class,
                        FORWARD,
                        at(PauseOperators.class, KeepVolumes.class, RetireCluster.class)
                                .and(after(DetachCluster.class))),
                precondition(ServiceBriefer.class, BOTH, GATES),
                decorator(DecommissionPause.class, FORWARD, at(DecommissionNode.class)));
    }
}
