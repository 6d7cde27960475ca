package io.convoy.engine.k8ssandra.clusters;

import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.migration.execution.condition.K8ssandraCode;
import io.convoy.migration.execution.guard.StepPreparation;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.KubernetesStep;
import io.convoy.migration.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.migration.plan.model.PlannedStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Restores the annotation on which {@code keepOldData} relies, in the same poll that deletes the old datacenters. It does
 * so before cass-operator is paused too, because its webhooks then refuse every change of a CassandraDatacenter.
 */
@Singleton
public final class KeptVolumesCheck implements StepPreparation {
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    private final KubernetesClients kubernetesClients;

    KeptVolumesCheck(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {

        try {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).source();
            for (KubernetesStep.DatacenterLocation location : listKeptDatacenters(position.plan())) {
                if (side.findDatacenter(location)
                        .filter(datacenter -> !datacenter.keepsVolumes())
                        .isPresent()) {
                    KeepVolumesHandler.annotateDatacenters(KeepVolumes.of(List.of(location), true), side);
                }
            }
            return Optional.empty();
        } catch (KubernetesException e) {
            return Optional.of(toOutcome(e));
        }
    }

    private static List<KubernetesStep.DatacenterLocation> listKeptDatacenters(ChangePlan plan) {
        return plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(KubernetesStep.ClearCluster.class::isInstance)
                .map(KubernetesStep.ClearCluster.class::cast)
                .filter(step -> step.keepData().isPresent())
                .flatMap(step -> step.locations().orElse(List.of()).stream())
                .toList();
    }

    /** The API server reports an unreachable webhook as an internal error, without a reason code. */
    private static Outcome toOutcome(KubernetesException error) {
        return String.valueOf(error.getMessage()).contains("failed calling webhook")
                ? new Outcome.Blocked(
                        K8ssandraCode.VOLUMES_UNPROTECTED,
                        "The annotation that keeps the old volumes has been removed, and cannot be restored while cass-operator is down or paused. Set failurePolicy: Ignore in its webhook configurations until this step has ended. "
                                + error.getMessage(),
                        RECHECK_INTERVAL)
                : ApiErrorPolicy.toOutcome(error);
    }
}
