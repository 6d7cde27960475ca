package io.convoy.kubernetes.rebuild;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.plan.model.KubernetesStep.ClearRebuildTask;
import jakarta.inject.Singleton;
import java.time.Duration;

/**
 * Deletes a datacenter's rebuild task. The handler withdraws the rebuild request first, because k8ssandra-operator
 * would otherwise recreate the task.
 */
@Singleton
final class ClearRebuildTaskHandler implements StatelessHandler<ClearRebuildTask> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

    private final KubernetesClusters clusters;

    ClearRebuildTaskHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<ClearRebuildTask> stepType() {
        return ClearRebuildTask.class;
    }

    @Override
    public Outcome advance(ClearRebuildTask step, StepContext context) {
        return PatientLook.patiently(() -> {
            RebuildOrder order = RebuildOrder.of(Sides.of(context.cluster(), clusters), step.datacenter());
            if (!order.stands() && order.task().isEmpty()) {
                return Outcome.done("There is no task " + order.taskName() + ", and no order for one");
            }
            order.withdraw();
            order.deleteTask();
            return Outcome.waiting("Deleting the task " + order.taskName(), LOOK_AGAIN);
        });
    }
}
