package io.convoy.engine.k8ssandra.aftercare;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.FieldManagers;
import io.convoy.engine.k8ssandra.model.MergePatch;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;

/**
 * Removes Convoy from the field managers of the new K8ssandraCluster. Otherwise a server-side apply by Helm or a GitOps
 * tool would conflict on each value that it changes, and could remove none.
 */
@Singleton
final class HandOverClusterHandler implements StatelessHandler<KubernetesStep.HandOverCluster> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final KubernetesClients kubernetesClients;

    HandOverClusterHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    @NeedsNoProof("It changes only the record of who has written the fields, and none of their values.")
    public Outcome advance(KubernetesStep.HandOverCluster step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).target();
            Resource cluster = side.requireCluster().resource();
            FieldManagers managers = FieldManagers.of(cluster);
            if (!managers.hasConvoy()) {
                return Outcome.done("Convoy owns no field of " + step.name() + ". The aftercare item '"
                        + HandoverCheck.ITEM + "' exports the resource");
            }
            side.api()
                    .patch(
                            ResourceKind.K8SSANDRA_CLUSTER,
                            cluster.namespace(),
                            step.name(),
                            MergePatch.apply(
                                    cluster.lockVersion(Map.of()),
                                    Map.of("metadata", Map.of("managedFields", managers.withoutConvoy()))));
            return Outcome.waiting("Removed Convoy from the field managers of " + step.name(), POLL_INTERVAL);
        });
    }
}
