package io.convoy.engine.k8ssandra.operators;

import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.migration.execution.guard.RestoreProbe;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep;
import jakarta.inject.Singleton;
import java.util.List;

/** Detects a pause that began after the backup. The run would otherwise take the paused state for the original one. */
@Singleton
final class PauseRestoreProbe implements RestoreProbe {
    private final KubernetesClients kubernetesClients;
    private final OperatorPauseManager pauseManager;

    PauseRestoreProbe(KubernetesClients kubernetesClients, OperatorPauseManager pauseManager) {
        this.kubernetesClients = kubernetesClients;
        this.pauseManager = pauseManager;
    }

    @Override
    public List<Difference> findLaterProgress(Position position, StepContext context) {
        return position.remainingSteps(KubernetesStep.PauseOperators.class)
                .flatMap(step -> step.operators().stream())
                .filter(operator -> pauseManager.isPausedWithoutRecord(
                        KubernetesSides.of(context.cluster(), kubernetesClients)
                                .source()
                                .apiAt(operator.place()),
                        operator))
                .map(operator -> new Difference(
                        "operator " + operator,
                        "paused by no recorded run",
                        "it to run (resume it yourself: "
                                + (operator.keepsRunning() ? "set K8SSANDRA_CONTROL_PLANE=true)" : "scale it up)")))
                .toList();
    }
}
