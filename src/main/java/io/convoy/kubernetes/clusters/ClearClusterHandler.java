package io.convoy.kubernetes.clusters;

import io.convoy.base.Plurals;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.ApiErrorPolicy;
import io.convoy.kubernetes.client.KubernetesClients;
import io.convoy.kubernetes.client.KubernetesSides;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.kubernetes.operators.OperatorPauseManager;
import io.convoy.plan.model.KubernetesStep.ClearCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Waits until the Kubernetes operators in the old cluster have removed the K8ssandraCluster, and then deletes its
 * persistent volume claims. An earlier step had protected these from being deleted automatically.
 */
@Singleton
final class ClearClusterHandler implements StatelessHandler<ClearCluster> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KubernetesClients kubernetesClients;
    private final OperatorPauseManager pauseManager;

    ClearClusterHandler(KubernetesClients kubernetesClients, OperatorPauseManager pauseManager) {
        this.kubernetesClients = kubernetesClients;
        this.pauseManager = pauseManager;
    }

    @Override
    public Class<ClearCluster> stepType() {
        return ClearCluster.class;
    }

    @Override
    public Outcome advance(ClearCluster step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSides.KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).source();
            if (side.find(ResourceKind.K8SSANDRA_CLUSTER, step.name()).isPresent()) {
                return waitForOperators(step);
            }
            List<Resource> volumes = step.datacenters().stream()
                    .flatMap(datacenter -> side
                            .api()
                            .list(
                                    ResourceKind.VOLUME_CLAIM,
                                    side.location().namespace(),
                                    Map.of(CassandraDatacenter.DATACENTER_LABEL, datacenter))
                            .stream())
                    .toList();
            volumes.stream().filter(volume -> !volume.isBeingDeleted()).forEach(volume -> side.api()
                    .delete(ResourceKind.VOLUME_CLAIM, side.location().namespace(), volume.name()));
            return volumes.isEmpty()
                    ? Outcome.done("Nothing is left of the K8ssandraCluster " + step.name() + ", and no volume of it")
                    : Outcome.waiting(
                            Plurals.format(volumes.size(), "volume") + " of " + step.name() + " are being deleted",
                            POLL_INTERVAL);
        });
    }

    private Outcome waitForOperators(ClearCluster step) {
        List<String> clustersWithPauses = pauseManager.clustersWithPauses();
        return Outcome.waiting(
                "Waiting for the operators to remove " + step.name()
                        + (clustersWithPauses.isEmpty()
                                ? ""
                                : ". If they are paused for " + String.join(", ", clustersWithPauses)
                                        + ", the removal continues when they resume"),
                POLL_INTERVAL);
    }
}
