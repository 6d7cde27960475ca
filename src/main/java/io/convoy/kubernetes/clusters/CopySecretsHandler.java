package io.convoy.kubernetes.clusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.ApiErrorPolicy;
import io.convoy.kubernetes.client.KubernetesClients;
import io.convoy.kubernetes.client.KubernetesSides;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.CopySecrets;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Copies the Secrets that a K8ssandraCluster uses from its namespace in the old Kubernetes cluster (the source side) to
 * its namespace in the new one (the target side). Their contents are never stored or logged. A Secret that Convoy did
 * not create is never overwritten.
 */
@Singleton
final class CopySecretsHandler implements StatelessHandler<CopySecrets> {

    /** The label on the secrets that Convoy has created, so that it never deletes any other. */
    static final String COPY_LABEL = "convoy.io/copied-for";

    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(15);

    private final KubernetesClients kubernetesClients;

    CopySecretsHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Class<CopySecrets> stepType() {
        return CopySecrets.class;
    }

    @Override
    public Outcome advance(CopySecrets step, StepContext context) {
        return ApiErrorPolicy.runPoll(
                () -> copySecrets(step, KubernetesSides.of(context.cluster(), kubernetesClients)));
    }

    private static Outcome copySecrets(CopySecrets step, KubernetesSides sides) {
        List<String> evidence = new ArrayList<>();
        for (String name : step.all()) {
            Optional<Resource> sourceSecret = sides.source().find(ResourceKind.SECRET, name);
            Optional<Resource> targetSecret = sides.target().find(ResourceKind.SECRET, name);
            if (targetSecret.isPresent() && !isCopy(targetSecret.get())) {
                if (name.equals(step.superuser()) && !hasSameData(sourceSecret, targetSecret.get())) {
                    return new Outcome.Blocked(
                            "The secret " + name
                                    + " of the new namespace has another login than the old one. Both sides"
                                    + " share one table of roles, so the new operator would change the superuser of the"
                                    + " running cluster. Delete it there, and Convoy copies the old one",
                            BLOCKED_POLL_INTERVAL);
                }
                evidence.add("The secret " + name + " was there already and stays as it is");
                continue;
            }
            if (sourceSecret.isEmpty()) {
                return new Outcome.Blocked(
                        "The secret " + name + " is in neither namespace: create it in "
                                + sides.target().location().namespace(),
                        BLOCKED_POLL_INTERVAL);
            }
            sides.target().api().apply(ResourceKind.SECRET, buildCopy(sourceSecret.get(), sides.target()));
            evidence.add("The secret " + name + " was copied");
        }
        return new Outcome.Done(evidence);
    }

    static boolean isCopy(Resource secret) {
        return secret.findLabel(COPY_LABEL).isPresent();
    }

    private static boolean hasSameData(Optional<Resource> sourceSecret, Resource targetSecret) {
        return sourceSecret
                .filter(secret -> secret.childAt("data").equals(targetSecret.childAt("data")))
                .isPresent();
    }

    private static Resource buildCopy(Resource secret, KubernetesSides.KubernetesSide side) {
        Map<String, Object> copy = new LinkedHashMap<>();
        copy.put("apiVersion", ResourceKind.SECRET.apiVersion());
        copy.put("kind", ResourceKind.SECRET.kindName());
        copy.put(
                "metadata",
                Map.of(
                        "name",
                        secret.name(),
                        "namespace",
                        side.location().namespace(),
                        "labels",
                        Map.of(COPY_LABEL, side.location().cluster())));
        copy.put("type", secret.textAt("type").orElse("Opaque"));
        copy.put("data", secret.childAt("data").tree());
        return new Resource(copy);
    }
}
