package io.convoy.engine.k8ssandra.clusters;

import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.migration.execution.guard.RestoreProbe;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep;
import jakarta.inject.Singleton;
import java.util.List;

/** Detects secrets that were copied after the backup. A rollback would leave them, and all that was created after them. */
@Singleton
final class CopyRestoreProbe implements RestoreProbe {
    private final KubernetesClients kubernetesClients;

    CopyRestoreProbe(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public List<Difference> findLaterProgress(Position position, StepContext context) {
        return position.laterSteps(KubernetesStep.CopySecrets.class)
                .flatMap(step -> {
                    KubernetesSides sides = KubernetesSides.of(context.cluster(), kubernetesClients);
                    return CopySecretsHandler.toCopies(step.all(), sides)
                            .filter(new ResourceCopier(sides)::isUsedByCluster);
                })
                .map(copy -> new Difference(copy.toString(), "copied to the new side", "no copy"))
                .toList();
    }
}
