package io.convoy.engine.k8ssandra.clusters;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep;
import io.convoy.migration.plan.model.KubernetesStep.AwaitCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Waits until k8ssandra-operator has reconciled the new K8ssandraCluster without an error. Reconciliation is expected
 * to fail until the old nodes have left the ring, so this step runs after that.
 */
@Singleton
final class AwaitClusterHandler implements StatelessHandler<AwaitCluster> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /**
     * Changing this annotation makes k8ssandra-operator reconcile at once. Otherwise its backoff after the earlier
     * failures could delay the next attempt by up to 16 minutes.
     */
    private static final String TRIGGER_ANNOTATION = "convoy.io/reconcile-requested-by";

    private final KubernetesClients kubernetesClients;

    AwaitClusterHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    @NeedsNoProof("It sets only an annotation of Convoy's own.")
    public Outcome advance(AwaitCluster step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).target();
            K8ssandraCluster cluster = side.requireCluster();
            List<String> external = cluster.resource().textsAt("spec", "externalDatacenters");
            if (context.cluster().replacedDatacenters().stream().anyMatch(old -> external.contains(old.name()))) {
                // The plan's manifest has been applied again. The operator cannot replicate to a datacenter that is
                // gone.
                Outcome detachment = new DetachClusterHandler(kubernetesClients)
                        .advance(new KubernetesStep.DetachCluster(step.name()), context);
                return detachment instanceof Outcome.Waiting waiting
                        ? Outcome.waiting(
                                step.name()
                                        + " named the old datacenters again; remove them and their seeds from the repository that applies it. "
                                        + waiting.progress().detail(),
                                POLL_INTERVAL)
                        : detachment;
            }
            int generation = cluster.resource().intAt("metadata", "generation").orElse(0);
            // k8ssandra-operator before 1.19 does not set status.observedGeneration.
            int observedGeneration =
                    cluster.resource().intAt("status", "observedGeneration").orElse(generation);
            if (cluster.error().isEmpty() && observedGeneration >= generation) {
                return Outcome.done("k8ssandra-operator reports no error for " + step.name());
            }
            String run = context.run().toString();
            if (!cluster.resource().findAnnotation(TRIGGER_ANNOTATION).equals(Optional.of(run))) {
                side.api()
                        .patch(
                                ResourceKind.K8SSANDRA_CLUSTER,
                                side.location().namespace(),
                                step.name(),
                                Map.of("metadata", Map.of("annotations", Map.of(TRIGGER_ANNOTATION, run))));
            }
            return Outcome.waiting(
                    "k8ssandra-operator has not finished reconciling " + step.name()
                            + cluster.error()
                                    .map(error -> "; it says: " + error)
                                    .orElse(""),
                    POLL_INTERVAL);
        });
    }
}
