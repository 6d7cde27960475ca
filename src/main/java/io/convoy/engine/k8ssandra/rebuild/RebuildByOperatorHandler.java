package io.convoy.engine.k8ssandra.rebuild;

import io.convoy.common.base.Plurals;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.execution.steps.GapCheck;
import io.convoy.migration.plan.model.KubernetesStep.RebuildByOperator;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Asks k8ssandra-operator to rebuild a datacenter and follows the resulting task. A failed task is kept for inspection
 * until the next attempt replaces it.
 */
@Singleton
final class RebuildByOperatorHandler
        implements StepHandler<RebuildByOperator, RebuildByOperatorHandler.FailedTask>, GapCheck {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KubernetesClients kubernetesClients;

    RebuildByOperatorHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Outcome advance(RebuildByOperator step, StepContext context, StepMemory<FailedTask> memory) {
        return ApiErrorPolicy.runPoll(() -> {
            OperatorRebuildRequest request = OperatorRebuildRequest.of(
                    KubernetesSides.of(context.cluster(), kubernetesClients), step.datacenter());
            Optional<RebuildTask> found = request.findTask();
            context.streams().reportRunning(isRunning(request, found));
            return found.map(task -> followTask(step, request, task, memory))
                    .orElseGet(() -> requestRebuild(step, request, context.streams()));
        });
    }

    @Override
    public boolean prepareGap(Step current, StepContext context) {
        if (!(current instanceof RebuildByOperator step)) {
            return true;
        }
        try {
            OperatorRebuildRequest request = OperatorRebuildRequest.of(
                    KubernetesSides.of(context.cluster(), kubernetesClients), step.datacenter());
            return !isRunning(request, request.findTask());
        } catch (KubernetesException e) {
            return false;
        }
    }

    /** The operator starts each pod's rebuild by itself, so its whole task counts as one stream. */
    private static boolean isRunning(OperatorRebuildRequest request, Optional<RebuildTask> task) {
        return task.map(found -> !found.hasEnded()).orElseGet(request::isActive);
    }

    private static Outcome requestRebuild(RebuildByOperator step, OperatorRebuildRequest request, StreamGate streams) {
        if (!request.isActive() && streams.requestStart().isPresent()) {
            request.submit(step.source(), step.replicas());
        }
        String error = request.side()
                .requireCluster()
                .error()
                .map(message -> "; it says: " + message)
                .orElse("");
        return Outcome.waiting(
                "k8ssandra-operator has not created the task " + request.taskName() + " yet" + error, POLL_INTERVAL);
    }

    private static Outcome followTask(
            RebuildByOperator step, OperatorRebuildRequest request, RebuildTask task, StepMemory<FailedTask> memory) {
        int podCount = request.datacenter().size();
        if (!task.hasEnded()) {
            return new Outcome.Waiting(task.toProgress(podCount), POLL_INTERVAL);
        }
        request.withdraw();
        Optional<String> failure = task.findFailure(podCount, step.source());
        if (failure.isEmpty()) {
            return Outcome.done("The task " + request.taskName() + " has rebuilt " + Plurals.format(podCount, "pod")
                    + " from " + step.source() + ", and failed on none");
        }
        FailedTask failedTask = new FailedTask(task.uid());
        if (memory.get().equals(Optional.of(failedTask))) {
            request.deleteTask();
            return Outcome.waiting("Replacing the failed task " + request.taskName(), POLL_INTERVAL);
        }
        memory.set(failedTask);
        return Outcome.retry("The task " + request.taskName() + " " + failure.get());
    }

    /**
     * Identifies the CassandraTask whose failure the step has already reported. It is stored between polls, so that the
     * step's next attempt replaces that task instead of reporting it again.
     */
    record FailedTask(String uid) {}
}
