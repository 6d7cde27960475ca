package io.convoy.engine.k8ssandra.clusters;

import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.FieldManagers;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.migration.execution.condition.K8ssandraCode;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps a run from overwriting or deleting a K8ssandraCluster that appeared under the target's name after planning. The
 * API server lists who has written a resource, and Convoy is among the writers of each that it has created.
 */
@Singleton
public final class ClusterOwnerCheck implements StepPrecondition {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    private final KubernetesClients kubernetesClients;

    ClusterOwnerCheck(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        return check(position.getCurrentStep(Step.class), context);
    }

    Optional<Outcome> check(Step step, StepContext context) {

        try {
            return KubernetesSides.of(context.cluster(), kubernetesClients)
                    .target()
                    .findCluster()
                    .filter(cluster -> !cluster.resource().isBeingDeleted() && isForeign(cluster.resource()))
                    .map(cluster -> toOutcome(step, "Convoy did not create the K8ssandraCluster " + cluster.name()));
        } catch (KubernetesException e) {
            return Optional.of(ApiErrorPolicy.toOutcome(e));
        }
    }

    private static boolean isForeign(Resource cluster) {
        FieldManagers writers = FieldManagers.of(cluster);
        return !writers.entries().isEmpty() && !writers.hasConvoy();
    }

    private static Outcome toOutcome(Step step, String finding) {
        return step instanceof DeleteCluster
                ? Outcome.done(finding + ", and has left it as it is")
                : new Outcome.Blocked(
                        K8ssandraCode.FOREIGN_RESOURCE,
                        finding
                                + ", and does not change it. Roll back, which leaves it as it is, choose another name in"
                                + " target.access.kubernetes, and plan again",
                        RECHECK_INTERVAL);
    }
}
