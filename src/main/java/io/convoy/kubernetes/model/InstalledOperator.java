package io.convoy.kubernetes.model;

import io.convoy.plan.model.KubernetesStep.Operator;
import io.convoy.plan.model.KubernetesStep.Release;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A K8ssandra operator that is installed in a Kubernetes cluster, whatever name Helm or kustomize gave its Deployment.
 *
 * @param software {@code k8ssandra-operator} or {@code cass-operator}
 * @param version the tag of its image; an empty string if there is none
 * @param gitOpsOwner the GitOps tool that manages the Deployment, and would scale it up again after Convoy has scaled
 *     it to zero
 */
public record InstalledOperator(
        Operator operator,
        String software,
        String version,
        int replicas,
        Optional<GitOpsOwner> gitOpsOwner,
        Optional<Release> release) {

    public static final String K8SSANDRA_OPERATOR = "k8ssandra-operator";
    public static final String CASS_OPERATOR = "cass-operator";

    private static final Pattern IMAGE =
            Pattern.compile("(?:.*/)?(" + K8SSANDRA_OPERATOR + "|" + CASS_OPERATOR + ")(?::v?([^@]+))?(?:@.*)?");

    /** Recognises an operator by its Deployment's image or labels; empty for any other Deployment. */
    public static Optional<InstalledOperator> detect(Resource deployment) {
        List<String> images = deployment.childAt("spec", "template", "spec").listAt("containers").stream()
                .flatMap(container -> container.textAt("image").stream())
                .toList();
        return images.stream()
                .map(IMAGE::matcher)
                .filter(Matcher::matches)
                .map(image -> fromDeployment(
                        deployment,
                        image.group(1),
                        Optional.ofNullable(image.group(2)).orElse("")))
                .findFirst()
                .or(() -> detectByLabel(deployment));
    }

    /** Recognises an operator by its label, because a private registry may name the image differently. */
    private static Optional<InstalledOperator> detectByLabel(Resource deployment) {
        return deployment
                .findLabel("app.kubernetes.io/name")
                .filter(name -> Stream.of(K8SSANDRA_OPERATOR, CASS_OPERATOR).anyMatch(name::equals))
                .map(name -> fromDeployment(
                        deployment,
                        name,
                        deployment.findLabel("app.kubernetes.io/version").orElse("")));
    }

    private static InstalledOperator fromDeployment(Resource deployment, String software, String version) {
        return new InstalledOperator(
                new Operator(deployment.namespace(), deployment.name()),
                software,
                version,
                deployment.intAt("spec", "replicas").orElse(1),
                GitOpsOwner.detect(deployment),
                deployment.helmRelease());
    }

    @Override
    public String toString() {
        return software + (version.isEmpty() ? "" : " " + version);
    }
}
