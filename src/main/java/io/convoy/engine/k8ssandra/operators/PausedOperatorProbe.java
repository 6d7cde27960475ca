package io.convoy.engine.k8ssandra.operators;

import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.DriftProbe;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import io.convoy.migration.plan.model.KubernetesStep.PauseOperators;
import io.convoy.migration.plan.model.KubernetesStep.ResumeOperators;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/**
 * Reports an unplanned change (drift) if a Kubernetes operator runs while a run needs it paused. A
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
                .filter(operator -> !DecommissionPause.listOperators(position).contains(operator))
                .toList();
        return pausedOperators.stream()
                .flatMap(operator ->
                        findViolation(
                                KubernetesSides.of(cluster, kubernetesClients).source(), operator)
                                .stream())
                .toList();
    }

    private static Optional<Difference> findViolation(KubernetesSide side, Operator operator) {
        return side.find(ResourceKind.DEPLOYMENT, operator.place(), operator.deployment())
                .flatMap(PauseMethod.of(operator)::findViolation)
                .map(violation -> new Difference(
                        "operator " + operator,
                        violation,
                        operator.keepsRunning()
                                ? "data-plane mode until its cluster has moved (does Argo CD or Flux revert it?)"
                                : "zero until its cluster has moved (does Argo CD or Flux scale it?)"));
    }
}
