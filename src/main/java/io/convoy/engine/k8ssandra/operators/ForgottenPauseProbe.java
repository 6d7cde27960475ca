package io.convoy.engine.k8ssandra.operators;

import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.ForgottenLeaseProbe;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.KubernetesStep;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.stream.Stream;

/** Detects a pause that began after the backup. The run would otherwise take the paused state for the original one. */
@Singleton
final class ForgottenPauseProbe implements ForgottenLeaseProbe {
    private final KubernetesClients kubernetesClients;
    private final OperatorPauseManager pauseManager;

    ForgottenPauseProbe(KubernetesClients kubernetesClients, OperatorPauseManager pauseManager) {
        this.kubernetesClients = kubernetesClients;
        this.pauseManager = pauseManager;
    }

    @Override
    public List<String> describeForgottenLeases(Cluster cluster, Position position) {

        return Stream.concat(
                        position.remainingSteps(KubernetesStep.PauseOperators.class)
                                .flatMap(step -> step.operators().stream()),
                        DecommissionPause.listOperators(position).stream())
                .distinct()
                .filter(operator -> pauseManager.isPausedWithoutRecord(
                        KubernetesSides.of(cluster, kubernetesClients).source().apiAt(operator.place()), operator))
                .map(operator -> "The operator " + operator
                        + " is paused by no recorded run. Unless clients use the new nodes, which may lose their replicas of system_auth, resume it yourself: "
                        + (operator.keepsRunning() ? "set K8SSANDRA_CONTROL_PLANE=true" : "scale it up"))
                .toList();
    }
}
