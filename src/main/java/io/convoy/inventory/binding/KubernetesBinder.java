package io.convoy.inventory.binding;

import io.convoy.base.SecretReference;
import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.Quoted;
import java.util.List;
import java.util.Optional;

/** Binds {@code access.kubernetes}, which locates the custom resource of a cluster that runs on Kubernetes. */
final class KubernetesBinder {

    static final String KEY = "kubernetes";

    private static final List<String> KEYS =
            List.of("kubeconfig", "context", "namespace", "cluster", "template", "rebuild");

    private final Problems problems;

    KubernetesBinder(Problems problems) {
        this.problems = problems;
    }

    Optional<KubernetesAccess> bind(Item item) {
        return Fields.of(item, problems, KEYS).flatMap(this::access);
    }

    private Optional<KubernetesAccess> access(Fields fields) {
        Optional<SecretReference> kubeconfig = fields.optional("kubeconfig", KubernetesBinder::file);
        Optional<String> context = fields.optional("context", KubernetesAccess::context);
        Optional<SecretReference> template = fields.optional("template", KubernetesBinder::file);
        boolean standard =
                fields.optional("rebuild", KubernetesBinder::isStandard).orElse(false);
        Optional<String> namespace = fields.required("namespace", KubernetesAccess::label);
        return fields.required("cluster", KubernetesAccess::label)
                .flatMap(cluster -> namespace.flatMap(place -> problems.attempt(
                        fields.place(),
                        () -> new KubernetesAccess(kubeconfig, context, place, cluster, template, standard))));
    }

    private static SecretReference file(String text) {
        return KubernetesAccess.file(new SecretReference(text));
    }

    private static boolean isStandard(String rebuild) {
        if (!List.of("consistent", "standard").contains(rebuild)) {
            throw new IllegalArgumentException(
                    Quoted.of(rebuild) + " is not a rebuild mode: write consistent or standard");
        }
        return rebuild.equals("standard");
    }
}
