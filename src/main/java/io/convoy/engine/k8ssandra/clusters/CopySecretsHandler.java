package io.convoy.engine.k8ssandra.clusters;

import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.condition.K8ssandraCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep.CopySecrets;
import io.convoy.migration.plan.model.KubernetesStep.ResourceCopy;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Copies Secrets from the old K8ssandraCluster's namespace to the new one's, which may be in another Kubernetes
 * cluster.
 */
@Singleton
final class CopySecretsHandler implements StatelessHandler<CopySecrets> {

    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(15);

    private final KubernetesClients kubernetesClients;

    CopySecretsHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Outcome advance(CopySecrets step, StepContext context) {
        return ApiErrorPolicy.runPoll(
                () -> copySecrets(step, KubernetesSides.of(context.cluster(), kubernetesClients)));
    }

    private static Outcome copySecrets(CopySecrets step, KubernetesSides sides) {
        Optional<Resource> oldSuperuser = sides.source().find(ResourceKind.SECRET, step.superuser());
        boolean hasOtherLogin = sides.target()
                .find(ResourceKind.SECRET, step.superuser())
                .filter(existing -> !ResourceCopier.isCopy(existing))
                .filter(existing -> oldSuperuser
                        .filter(old -> ResourceCopier.hasSameContents(old, existing))
                        .isEmpty())
                .isPresent();
        if (hasOtherLogin) {
            return new Outcome.Blocked(
                    K8ssandraCode.SUPERUSER_DIFFERS,
                    "The secret " + step.superuser()
                            + " of the new namespace has another login than the old one. Both sides"
                            + " share one table of roles, so the new operator would change the superuser of the"
                            + " running cluster. Delete it there, and Convoy copies the old one",
                    BLOCKED_POLL_INTERVAL);
        }
        return new Outcome.Done(
                toCopies(step.all(), sides).map(new ResourceCopier(sides)::copy).toList());
    }

    static Stream<ResourceCopy> toCopies(List<String> secrets, KubernetesSides sides) {
        return secrets.stream()
                .map(name -> new ResourceCopy(
                        ResourceKind.SECRET.kindName(),
                        name,
                        sides.source().home(),
                        sides.target().home()));
    }
}
