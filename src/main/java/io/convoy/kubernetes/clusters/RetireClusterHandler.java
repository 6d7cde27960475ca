package io.convoy.kubernetes.clusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.ApiErrorPolicy;
import io.convoy.kubernetes.client.KubernetesClients;
import io.convoy.kubernetes.client.KubernetesSides;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.KubernetesStep.RetireCluster;
import io.convoy.provision.NodeDeletionGuard;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Requests the deletion of the old K8ssandraCluster, provided that all its nodes have left the ring. An earlier step
 * has scaled the Kubernetes operators that manage it to zero. When these start again, they see the deletion first and
 * do not recreate the nodes.
 */
@Singleton
final class RetireClusterHandler implements StatelessHandler<RetireCluster> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final KubernetesClients kubernetesClients;
    private final NodeDeletionGuard guard;

    RetireClusterHandler(KubernetesClients kubernetesClients, NodeDeletionGuard guard) {
        this.kubernetesClients = kubernetesClients;
        this.guard = guard;
    }

    @Override
    public Class<RetireCluster> stepType() {
        return RetireCluster.class;
    }

    @Override
    public Outcome advance(RetireCluster step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSides.KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).source();
            Optional<Resource> cluster = side.find(ResourceKind.K8SSANDRA_CLUSTER, step.name());
            if (cluster.isEmpty() || cluster.get().isBeingDeleted()) {
                return Outcome.done("The K8ssandraCluster " + step.name() + " is marked for deletion");
            }
            return step.nodes().entrySet().stream()
                    .map(datacenter ->
                            new RetireNodes(datacenter.getKey(), "cassandra", step.version(), datacenter.getValue()))
                    .flatMap(nodes -> guard.checkStep(nodes, context).stream())
                    .findFirst()
                    .orElseGet(() -> {
                        side.api()
                                .delete(
                                        ResourceKind.K8SSANDRA_CLUSTER,
                                        side.location().namespace(),
                                        step.name());
                        return Outcome.waiting("Asked for the deletion of " + step.name(), POLL_INTERVAL);
                    });
        });
    }
}
