package io.convoy.kubernetes.operators;

import io.convoy.execution.run.DriftProbe;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.Position;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Plurals;
import io.convoy.kubernetes.client.KubernetesApi;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.KubernetesStep.Operator;
import io.convoy.plan.model.KubernetesStep.PauseOperators;
import io.convoy.plan.model.KubernetesStep.ResumeOperators;
import jakarta.inject.Singleton;
import java.util.List;

/**
 * Reports drift if a Kubernetes operator was scaled up while a run needs it paused, because it would revert the run's
 * changes to its cluster.
 */
@Singleton
final class OperatorProbe implements DriftProbe {

    private final KubernetesClusters clusters;

    OperatorProbe(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public boolean supportsPlan(ChangePlan plan) {
        return plan.steps().stream().anyMatch(step -> step.apply() instanceof PauseOperators);
    }

    @Override
    public List<Difference> findDrift(Cluster cluster, Position at) {
        if (at.startedSteps(ResumeOperators.class).findAny().isPresent()) {
            return List.of();
        }
        List<Operator> paused = at.completedSteps(PauseOperators.class)
                .flatMap(step -> step.operators().stream())
                .toList();
        return paused.isEmpty()
                ? List.of()
                : running(Sides.of(cluster, clusters).old().api(), paused);
    }

    private static List<Difference> running(KubernetesApi api, List<Operator> paused) {
        return paused.stream()
                .flatMap(operator ->
                        api.find(ResourceKind.DEPLOYMENT, operator.namespace(), operator.deployment()).stream()
                                .map(OperatorPauses::wanted)
                                .filter(replicas -> replicas > 0)
                                .map(replicas -> difference(operator, replicas)))
                .toList();
    }

    private static Difference difference(Operator operator, int replicas) {
        return new Difference(
                "operator " + operator,
                "scaled to " + Plurals.format(replicas, "replica"),
                "zero until its cluster has moved (does Argo CD or Flux scale it?)");
    }
}
