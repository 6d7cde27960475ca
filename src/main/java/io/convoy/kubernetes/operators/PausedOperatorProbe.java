package io.convoy.kubernetes.operators;

import io.convoy.base.Plurals;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.DriftProbe;
import io.convoy.execution.run.Position;
import io.convoy.inventory.model.Cluster;
import io.convoy.kubernetes.client.KubernetesApi;
import io.convoy.kubernetes.client.KubernetesClients;
import io.convoy.kubernetes.client.KubernetesSides;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.KubernetesStep.Operator;
import io.convoy.plan.model.KubernetesStep.PauseOperators;
import io.convoy.plan.model.KubernetesStep.ResumeOperators;
import jakarta.inject.Singleton;
import java.util.List;

/**
 * Reports an unplanned change (drift) if a Kubernetes operator was scaled up while a run needs it at zero replicas. A
 * running operator would revert the run's changes to the Cassandra cluster.
 */
@Singleton
final class PausedOperatorProbe implements DriftProbe {

    private final KubernetesClients kubernetesClients;

    PausedOperatorProbe(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public boolean supportsPlan(ChangePlan plan) {
        return plan.steps().stream().anyMatch(step -> step.apply() instanceof PauseOperators);
    }

    @Override
    public List<Difference> findDrift(Cluster cluster, Position position) {
        if (position.startedSteps(ResumeOperators.class).findAny().isPresent()) {
            return List.of();
        }
        List<Operator> pausedOperators = position.completedSteps(PauseOperators.class)
                .flatMap(step -> step.operators().stream())
                .toList();
        return pausedOperators.isEmpty()
                ? List.of()
                : findScaledUpOperators(
                        KubernetesSides.of(cluster, kubernetesClients).source().api(), pausedOperators);
    }

    private static List<Difference> findScaledUpOperators(KubernetesApi api, List<Operator> pausedOperators) {
        return pausedOperators.stream()
                .flatMap(operator ->
                        api.find(ResourceKind.DEPLOYMENT, operator.namespace(), operator.deployment()).stream()
                                .map(OperatorPauseManager::desiredReplicas)
                                .filter(replicas -> replicas > 0)
                                .map(replicas -> toDifference(operator, replicas)))
                .toList();
    }

    private static Difference toDifference(Operator operator, int replicas) {
        return new Difference(
                "operator " + operator,
                "scaled to " + Plurals.format(replicas, "replica"),
                "zero until its cluster has moved (does Argo CD or Flux scale it?)");
    }
}
