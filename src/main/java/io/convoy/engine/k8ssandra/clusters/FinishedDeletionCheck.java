package io.convoy.engine.k8ssandra.clusters;

import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.notes.BegunDeletion;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep;
import jakarta.inject.Singleton;
import java.util.Optional;

/**
 * Ends a rollback's deletion of the new cluster when nothing is left of it. If Convoy was killed before it could note that
 * the deletion had begun, the guards would otherwise wait for nodes that no longer exist.
 */
@Singleton
public final class FinishedDeletionCheck implements StepPrecondition {
    private final KubernetesClients kubernetesClients;

    FinishedDeletionCheck(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        KubernetesStep.DeleteCluster step = position.getCurrentStep(KubernetesStep.DeleteCluster.class);
        if (step.locations().isEmpty() || BegunDeletion.exists(context.notes(), context.step())) {
            return Optional.empty();
        }
        try {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).target();
            boolean isGone = side.findCluster().isEmpty()
                    && step.locations().get().stream()
                            .allMatch(location -> side.isDatacenterGone(location)
                                    && side.listPodResources(location).isEmpty()
                                    && side.listVolumeClaims(location).isEmpty());
            return isGone
                    ? Optional.of(Outcome.done("Nothing is left of the K8ssandraCluster " + step.name()))
                    : Optional.empty();
        } catch (KubernetesException e) {
            return Optional.of(ApiErrorPolicy.toOutcome(e));
        }
    }
}
