package io.convoy.kubernetes.clusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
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

/** Copies secrets from the old namespace to the new one. Their contents are never stored or logged. */
@Singleton
final class CopySecretsHandler implements StatelessHandler<CopySecrets> {

    /** The label on the secrets that Convoy has created, so that it never deletes any other. */
    static final String COPIED = "convoy.io/copied-for";

    private static final Duration LOOK_LATER = Duration.ofSeconds(15);

    private final KubernetesClusters clusters;

    CopySecretsHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<CopySecrets> stepType() {
        return CopySecrets.class;
    }

    @Override
    public Outcome advance(CopySecrets step, StepContext context) {
        return PatientLook.patiently(() -> copy(step, Sides.of(context.cluster(), clusters)));
    }

    private static Outcome copy(CopySecrets step, Sides sides) {
        List<String> evidence = new ArrayList<>();
        for (String name : step.all()) {
            Optional<Resource> old = sides.old().find(ResourceKind.SECRET, name);
            Optional<Resource> there = sides.fresh().find(ResourceKind.SECRET, name);
            if (there.isPresent() && !isCopy(there.get())) {
                if (name.equals(step.superuser()) && !isAlike(old, there.get())) {
                    return new Outcome.Blocked(
                            "The secret " + name
                                    + " of the new namespace has another login than the old one. Both sides"
                                    + " share one table of roles, so the new operator would change the superuser of the"
                                    + " running cluster. Delete it there, and Convoy copies the old one",
                            LOOK_LATER);
                }
                evidence.add("The secret " + name + " was there already and stays as it is");
                continue;
            }
            if (old.isEmpty()) {
                return new Outcome.Blocked(
                        "The secret " + name + " is in neither namespace: create it in "
                                + sides.fresh().at().namespace(),
                        LOOK_LATER);
            }
            sides.fresh().api().apply(ResourceKind.SECRET, copy(old.get(), sides.fresh()));
            evidence.add("The secret " + name + " was copied");
        }
        return new Outcome.Done(evidence);
    }

    static boolean isCopy(Resource secret) {
        return secret.label(COPIED).isPresent();
    }

    private static boolean isAlike(Optional<Resource> old, Resource fresh) {
        return old.filter(secret -> secret.at("data").equals(fresh.at("data"))).isPresent();
    }

    private static Resource copy(Resource secret, Sides.Side side) {
        Map<String, Object> copy = new LinkedHashMap<>();
        copy.put("apiVersion", ResourceKind.SECRET.apiVersion());
        copy.put("kind", ResourceKind.SECRET.word());
        copy.put(
                "metadata",
                Map.of(
                        "name",
                        secret.name(),
                        "namespace",
                        side.at().namespace(),
                        "labels",
                        Map.of(COPIED, side.at().cluster())));
        copy.put("type", secret.text("type").orElse("Opaque"));
        copy.put("data", secret.at("data").tree());
        return new Resource(copy);
    }
}
