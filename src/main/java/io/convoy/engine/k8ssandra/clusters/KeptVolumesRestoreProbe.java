package io.convoy.engine.k8ssandra.clusters;

import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.migration.execution.guard.RestoreProbe;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.inject.Singleton;
import java.util.List;

/** Detects volumes that were protected after the backup. A rollback would leave their annotation. */
@Singleton
final class KeptVolumesRestoreProbe implements RestoreProbe {
    private final KubernetesClients kubernetesClients;

    KeptVolumesRestoreProbe(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public List<Difference> findLaterProgress(Position position, StepContext context) {
        if (position.direction() != RunState.Direction.BACK) {
            return List.of();
        }
        return position.laterSteps(Step.class)
                .takeWhile(step -> !step.traits().has(StepTrait.Flag.POINT_OF_NO_RETURN))
                .filter(KeepVolumes.class::isInstance)
                .flatMap(step -> KeepVolumesHandler.streamProtected(
                        (KeepVolumes) step,
                        KubernetesSides.of(context.cluster(), kubernetesClients).source()))
                .map(name -> new Difference(
                        "CassandraDatacenter " + name,
                        "annotated with " + CassandraDatacenter.DELETE_VOLUMES_ANNOTATION,
                        "no such annotation"))
                .toList();
    }
}
