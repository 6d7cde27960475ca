package io.convoy.kubernetes.rebuild;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.model.Plurals;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.plan.model.KubernetesStep.RebuildByOperator;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Asks k8ssandra-operator to rebuild a datacenter and follows the resulting task. A failed task is kept for inspection
 * until the next attempt replaces it.
 */
@Singleton
final class RebuildByOperatorHandler implements StepHandler<RebuildByOperator, RebuildByOperatorHandler.FailedTask> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

    private final KubernetesClusters clusters;

    RebuildByOperatorHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<RebuildByOperator> stepType() {
        return RebuildByOperator.class;
    }

    @Override
    public Class<FailedTask> memoryType() {
        return FailedTask.class;
    }

    @Override
    public Outcome advance(RebuildByOperator step, StepContext context, StepMemory<FailedTask> memory) {
        return PatientLook.patiently(() -> {
            RebuildOrder order = RebuildOrder.of(Sides.of(context.cluster(), clusters), step.datacenter());
            return order.task().map(task -> follow(step, order, task, memory)).orElseGet(() -> ask(step, order));
        });
    }

    private static Outcome ask(RebuildByOperator step, RebuildOrder order) {
        if (!order.stands()) {
            order.give(step.source(), step.replicas());
        }
        String error = order.side()
                .existing()
                .error()
                .map(said -> "; it says: " + said)
                .orElse("");
        return Outcome.waiting(
                "k8ssandra-operator has not made the task " + order.taskName() + " yet" + error, LOOK_AGAIN);
    }

    private static Outcome follow(
            RebuildByOperator step, RebuildOrder order, RebuildTask task, StepMemory<FailedTask> memory) {
        int pods = order.datacenter().size();
        if (!task.hasEnded()) {
            return new Outcome.Waiting(task.progress(pods), LOOK_AGAIN);
        }
        order.withdraw();
        Optional<String> fault = task.fault(pods, step.source());
        if (fault.isEmpty()) {
            return Outcome.done("The task " + order.taskName() + " has rebuilt " + Plurals.format(pods, "pod") + " from "
                    + step.source() + ", and failed on none");
        }
        FailedTask failed = new FailedTask(task.uid());
        if (memory.get().equals(Optional.of(failed))) {
            order.deleteTask();
            return Outcome.waiting("Replacing the failed task " + order.taskName(), LOOK_AGAIN);
        }
        memory.set(failed);
        return Outcome.retry("The task " + order.taskName() + " " + fault.get());
    }

    /** The task whose failure has already been reported. */
    record FailedTask(String uid) {}
}
