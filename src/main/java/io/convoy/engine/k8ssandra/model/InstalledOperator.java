package io.convoy.engine.k8ssandra.model;

import io.convoy.migration.plan.model.KubernetesStep.Operator;
import io.convoy.migration.plan.model.KubernetesStep.Release;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A K8ssandra operator that is installed in a Kubernetes cluster, whatever name Helm or kustomize gave its Deployment.
 *
 * @param context the kubeconfig context of a data plane; empty for the control plane
 * @param software {@code k8ssandra-operator} or {@code cass-operator}
 * @param version the tag of its image; an empty string if there is none
 */
public record InstalledOperator(Resource deployment, Optional<String> context, String software, String version) {

    public static final String K8SSANDRA_OPERATOR = "k8ssandra-operator";
    public static final String CASS_OPERATOR = "cass-operator";

    private static final String CONTROL_PLANE_VARIABLE = "K8SSANDRA_CONTROL_PLANE";
    private static final Pattern IMAGE =
            Pattern.compile("(?:.*/)?(" + K8SSANDRA_OPERATOR + "|" + CASS_OPERATOR + ")(?::v?([^@]+))?(?:@.*)?");
    private static final Pattern VERSION = Pattern.compile("v?1\\.(\\d{1,4})\\b.*");

    /**
     * k8ssandra-operator creates Deployments for these components and labels them with its own name, so they could be
     * mistaken for the operator.
     */
    private static final Set<String> MANAGED_COMPONENTS = Set.of("reaper", "stargate", "medusa");

    /** Recognises an operator by its Deployment's image or labels; empty for any other Deployment. */
    public static Optional<InstalledOperator> detect(Resource deployment, Optional<String> context) {
        return listContainers(deployment).stream()
                .flatMap(container -> container.textAt("image").stream())
                .map(IMAGE::matcher)
                .filter(Matcher::matches)
                .map(image -> new InstalledOperator(
                        deployment,
                        context,
                        image.group(1),
                        Optional.ofNullable(image.group(2)).orElse("")))
                .findFirst()
                .or(() -> detectByLabel(deployment, context));
    }

    /** Recognises an operator by its label, because a private registry may name the image differently. */
    private static Optional<InstalledOperator> detectByLabel(Resource deployment, Optional<String> context) {
        return deployment
                .findLabel("app.kubernetes.io/name")
                .filter(name -> name.equals(K8SSANDRA_OPERATOR) || name.equals(CASS_OPERATOR))
                .filter(name -> deployment
                        .findLabel("app.kubernetes.io/component")
                        .filter(MANAGED_COMPONENTS::contains)
                        .isEmpty())
                .map(name -> new InstalledOperator(
                        deployment,
                        context,
                        name,
                        deployment.findLabel("app.kubernetes.io/version").orElse("")));
    }

    public Operator operator() {
        return new Operator(deployment.namespace(), deployment.name(), context, Optional.empty());
    }

    public boolean isRunning() {
        return deployment.intAt("spec", "replicas").orElse(1) > 0;
    }

    /** Returns whether this is the same Deployment, even if it was reached through another context. */
    public boolean isSameDeployment(InstalledOperator other) {
        Optional<String> uid = deployment.textAt("metadata", "uid");
        return uid.isPresent() && uid.equals(other.deployment.textAt("metadata", "uid"));
    }

    /** Returns whether the version is known and lower than 1.{@code minor}. */
    public boolean isOlderThan(int minor) {
        Matcher matcher = VERSION.matcher(version);
        return matcher.matches() && Integer.parseInt(matcher.group(1)) < minor;
    }

    /**
     * Returns whether the operator reconciles resources in this namespace. If Convoy cannot determine the value of
     * {@code WATCH_NAMESPACE}, it assumes that the operator watches all namespaces.
     */
    public boolean watches(String namespace) {
        Resource variable = findVariable(deployment, "WATCH_NAMESPACE").orElse(Resource.EMPTY);
        if (variable.textAt("valueFrom", "fieldRef", "fieldPath").equals(Optional.of("metadata.namespace"))) {
            return deployment.namespace().equals(namespace);
        }
        return variable.textAt("value")
                .map(list -> Stream.of(list.split(",")).map(String::strip).anyMatch(namespace::equals))
                .orElse(true);
    }

    public Optional<Release> release() {
        return deployment.helmRelease().map(release -> new Release(release.namespace(), release.name(), context));
    }

    /** Returns the Deployment's literal value of {@code K8SSANDRA_CONTROL_PLANE}, if it has one. */
    public static Optional<Boolean> findControlPlaneSetting(Resource deployment) {
        return findVariable(deployment, CONTROL_PLANE_VARIABLE)
                .flatMap(variable -> variable.textAt("value"))
                .map(Boolean::valueOf);
    }

    /**
     * Returns the merge patch that sets {@code K8SSANDRA_CONTROL_PLANE}. The patch replaces the whole list of
     * containers, so it includes the {@code resourceVersion} and fails if the Deployment has changed since it was read.
     */
    public static Map<String, Object> buildControlPlanePatch(Resource deployment, boolean isControlPlane) {
        Map<String, Object> variable = Map.of("name", CONTROL_PLANE_VARIABLE, "value", String.valueOf(isControlPlane));
        List<Map<String, Object>> containers = listContainers(deployment).stream()
                .map(container -> container.hasValueAt("env")
                        ? MergePatch.apply(
                                container.tree(),
                                Map.of(
                                        "env",
                                        container.listAt("env").stream()
                                                .map(entry -> hasName(entry, CONTROL_PLANE_VARIABLE)
                                                        ? variable
                                                        : entry.tree())
                                                .toList()))
                        : container.tree())
                .toList();
        return deployment.lockVersion(
                Map.of("spec", Map.of("template", Map.of("spec", Map.of("containers", containers)))));
    }

    private static Optional<Resource> findVariable(Resource deployment, String name) {
        return listContainers(deployment).stream()
                .flatMap(container -> container.listAt("env").stream())
                .filter(variable -> hasName(variable, name))
                .findFirst();
    }

    private static boolean hasName(Resource variable, String name) {
        return variable.textAt("name").equals(Optional.of(name));
    }

    private static List<Resource> listContainers(Resource deployment) {
        return deployment.listAt("spec", "template", "spec", "containers");
    }

    @Override
    public String toString() {
        return software + (version.isEmpty() ? "" : " " + version);
    }
}
