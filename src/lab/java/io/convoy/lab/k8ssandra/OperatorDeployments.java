package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesApi;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Manages the Deployments of the simulated operators in one Kubernetes cluster. Scaling a Deployment to zero pauses its
 * operator.
 */
final class OperatorDeployments {

    private static final String NAME_LABEL = "app.kubernetes.io/name";

    private final KubernetesApi api;

    OperatorDeployments(KubernetesApi api) {
        this.api = api;
    }

    /** Creates the Deployments under the given names, which differ between Helm and kustomize installations. */
    void install(Map<Operator, String> names) {
        ObjectNode namespace = JsonNodeFactory.instance.objectNode();
        namespace.putObject("metadata").put("name", Operator.NAMESPACE);
        api.createIfAbsent(ResourceKind.NAMESPACE.everywhere(), namespace);
        names.forEach((operator, name) ->
                api.createIfAbsent(ResourceKind.DEPLOYMENT.in(Operator.NAMESPACE), deployment(operator, name)));
    }

    /** Annotates the Deployment that is named after its release, as Helm does. */
    void markAsRelease(String name) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.withObject("/metadata/annotations").put("meta.helm.sh/release-name", name);
        api.merge(ResourceKind.DEPLOYMENT.at(Operator.NAMESPACE, name), change);
    }

    private static ObjectNode deployment(Operator operator, String name) {
        ObjectNode deployment = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata = deployment.putObject("metadata").put("name", name);
        label(metadata, operator).put("app.kubernetes.io/version", operator.version());
        ObjectNode spec = deployment.putObject("spec").put("replicas", 1);
        label(spec.putObject("selector"), "matchLabels", operator);
        ObjectNode template = spec.putObject("template");
        label(template.putObject("metadata"), operator);
        template.putObject("spec")
                .putArray("containers")
                .addObject()
                .put("name", "manager")
                .put("image", "k8ssandra/" + operator.label() + ":v" + operator.version());
        return deployment;
    }

    private static ObjectNode label(ObjectNode metadata, Operator operator) {
        return label(metadata, "labels", operator);
    }

    private static ObjectNode label(ObjectNode parent, String field, Operator operator) {
        return parent.putObject(field).put(NAME_LABEL, operator.label());
    }

    /** Updates each Deployment's replica status as Kubernetes would, and returns the operators that have replicas. */
    Set<Operator> running() {
        List<KubernetesObject> deployments = api.list(ResourceKind.DEPLOYMENT.everywhere()).stream()
                .map(KubernetesObject::new)
                .toList();
        deployments.stream().filter(OperatorDeployments::isOutOfDate).forEach(this::count);
        Set<Operator> running = EnumSet.noneOf(Operator.class);
        for (Operator operator : Operator.values()) {
            if (deployments.stream().anyMatch(deployment -> runs(deployment, operator))) {
                running.add(operator);
            }
        }
        return running;
    }

    private static boolean runs(KubernetesObject deployment, Operator operator) {
        return deployment.label(NAME_LABEL).filter(operator.label()::equals).isPresent() && replicas(deployment) > 0;
    }

    private static int replicas(KubernetesObject deployment) {
        return deployment.spec().path("replicas").asInt(1);
    }

    private static boolean isOutOfDate(KubernetesObject deployment) {
        return deployment.status().path("availableReplicas").asInt() != replicas(deployment)
                || deployment.status().path("observedGeneration").asLong() != deployment.generation();
    }

    private void count(KubernetesObject deployment) {
        int replicas = replicas(deployment);
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.putObject("status")
                .put("observedGeneration", deployment.generation())
                .put("replicas", replicas)
                .put("updatedReplicas", replicas)
                .put("readyReplicas", replicas)
                .put("availableReplicas", replicas);
        api.merge(ResourceKind.DEPLOYMENT.at(deployment.namespace(), deployment.name()) + "/status", change);
    }
}
