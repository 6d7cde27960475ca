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
 * @param gitOpsOwner the GitOps tool that would scale it up again after Convoy has paused it
 */
public record OperatorFound(
        Operator operator,
        String software,
        String version,
        int replicas,
        Optional<GitOps> keeper,
        Optional<Release> release) {

    public static final String K8SSANDRA = "k8ssandra-operator";
    public static final String CASSANDRA = "cass-operator";

    private static final Pattern IMAGE =
            Pattern.compile("(?:.*/)?(" + K8SSANDRA + "|" + CASSANDRA + ")(?::v?([^@]+))?(?:@.*)?");

    /** Recognises an operator by its Deployment's image or labels; empty for any other Deployment. */
    public static Optional<OperatorFound> of(Resource deployment) {
        List<String> images = deployment.at("spec", "template", "spec").list("containers").stream()
                .flatMap(container -> container.text("image").stream())
                .toList();
        return images.stream()
                .map(IMAGE::matcher)
                .filter(Matcher::matches)
                .map(image -> found(
                        deployment,
                        image.group(1),
                        Optional.ofNullable(image.group(2)).orElse("")))
                .findFirst()
                .or(() -> byLabel(deployment));
    }

    /** Recognises an operator by its label, because a private registry may name the image differently. */
    private static Optional<OperatorFound> byLabel(Resource deployment) {
        return deployment
                .label("app.kubernetes.io/name")
                .filter(name -> Stream.of(K8SSANDRA, CASSANDRA).anyMatch(name::equals))
                .map(name -> found(
                        deployment,
                        name,
                        deployment.label("app.kubernetes.io/version").orElse("")));
    }

    private static OperatorFound found(Resource deployment, String software, String version) {
        return new OperatorFound(
                new Operator(deployment.namespace(), deployment.name()),
                software,
                version,
                deployment.number("spec", "replicas").orElse(1),
                GitOps.of(deployment),
                deployment.release());
    }

    @Override
    public String toString() {
        return software + (version.isEmpty() ? "" : " " + version);
    }
}
