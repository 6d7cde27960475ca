package io.convoy.engine.k8ssandra.clusters;

import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.model.Datacenter;
import io.convoy.migration.execution.guard.RestoreProbe;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.inject.Singleton;
import java.util.List;

/**
 * Detects that the move passed its point of no return after the backup. Detaching the new cluster precedes every withdrawal
 * of replicas. The drift check misses the first withdrawals, because it lets k8ssandra-operator change its keyspaces at any time.
 */
@Singleton
final class DetachedClusterRestoreProbe implements RestoreProbe {
    private final KubernetesClients kubernetesClients;

    DetachedClusterRestoreProbe(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public List<Difference> findLaterProgress(Position position, StepContext context) {
        if (position.plan().outline().hasBefore(StepTrait.Flag.POINT_OF_NO_RETURN, position.step())) {
            return List.of();
        }
        return position.laterSteps(KubernetesStep.DetachCluster.class)
                .flatMap(step -> KubernetesSides.of(context.cluster(), kubernetesClients)
                        .target()
                        .find(ResourceKind.K8SSANDRA_CLUSTER, step.name())
                        .stream())
                .flatMap(resource -> context.cluster().replacedDatacenters().stream()
                        .map(Datacenter::name)
                        .filter(name -> !resource.textsAt("spec", DetachClusterHandler.EXTERNAL_DATACENTERS)
                                .contains(name)))
                .map(name -> new Difference(
                        "datacenter " + name,
                        "detached from the new K8ssandraCluster",
                        "it in externalDatacenters until the point of no return"))
                .toList();
    }
}
