package io.convoy.inventory.binding;

import io.convoy.base.SecretReference;
import io.convoy.inventory.file.ProblemCollector;
import io.convoy.inventory.file.SourceItem;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.Quoted;
import java.util.List;
import java.util.Optional;

/** Binds {@code access.kubernetes}, which locates the custom resource of a cluster that runs on Kubernetes. */
final class KubernetesBinder {

    static final String KEY = "kubernetes";

    private static final List<String> KEYS =
            List.of("kubeconfig", "context", "namespace", "cluster", "template", "rebuild");

    private final ProblemCollector problems;

    KubernetesBinder(ProblemCollector problems) {
        this.problems = problems;
    }

    Optional<KubernetesAccess> bind(SourceItem item) {
        return FieldReader.of(item, problems, KEYS).flatMap(this::bindAccess);
    }

    private Optional<KubernetesAccess> bindAccess(FieldReader fields) {
        Optional<SecretReference> kubeconfig = fields.readOptional("kubeconfig", KubernetesBinder::parseFileReference);
        Optional<String> context = fields.readOptional("context", KubernetesAccess::requireValidContext);
        Optional<SecretReference> template = fields.readOptional("template", KubernetesBinder::parseFileReference);
        boolean standardRebuild = fields.readOptional("rebuild", KubernetesBinder::isStandardRebuild)
                .orElse(false);
        Optional<String> namespace = fields.readRequired("namespace", KubernetesAccess::requireDnsLabel);
        return fields.readRequired("cluster", KubernetesAccess::requireDnsLabel)
                .flatMap(cluster -> namespace.flatMap(namespaceName -> problems.tryParse(
                        fields.place(),
                        () -> new KubernetesAccess(
                                kubeconfig, context, namespaceName, cluster, template, standardRebuild))));
    }

    private static SecretReference parseFileReference(String text) {
        return KubernetesAccess.requireFileReference(new SecretReference(text));
    }

    /**
     * Parses how new Cassandra nodes get their data. In the mode {@code standard} they choose their own streaming
     * sources, as with {@code nodetool rebuild}. The default is {@code consistent}, in which Convoy chooses them.
     */
    private static boolean isStandardRebuild(String rebuild) {
        if (!List.of("consistent", "standard").contains(rebuild)) {
            throw new IllegalArgumentException(
                    Quoted.of(rebuild) + " is not a rebuild mode: write consistent or standard");
        }
        return rebuild.equals("standard");
    }
}
