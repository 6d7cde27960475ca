package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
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

    private final LabKubernetesClient api;

    OperatorDeployments(LabKubernetesClient api) {
        this.api = api;
    }

    /** Creates the Deployments under the given names, which differ between Helm and kustomize installations. */
    void install(Map<SimulatedOperator, String> deploymentNames) {
        ObjectNode namespace = JsonNodeFactory.instance.objectNode();
        namespace.putObject("metadata").put("name", SimulatedOperator.NAMESPACE);
        api.createIfAbsent(LabResourceKind.NAMESPACE.collectionPath(), namespace);
        deploymentNames.forEach((operator, name) -> api.createIfAbsent(
                LabResourceKind.DEPLOYMENT.namespacePath(SimulatedOperator.NAMESPACE),
                buildDeployment(operator, name)));
    }

    /**
     * Adds the annotation that marks a Deployment as installed by Helm.
     *
     * @param name the name of both the Deployment and its Helm release
     */
    void markAsHelmRelease(String name) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.withObject("/metadata/annotations").put("meta.helm.sh/release-name", name);
        api.mergePatch(LabResourceKind.DEPLOYMENT.objectPath(SimulatedOperator.NAMESPACE, name), change);
    }

    private static ObjectNode buildDeployment(SimulatedOperator operator, String name) {
        ObjectNode deployment = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata = deployment.putObject("metadata").put("name", name);
        addNameLabel(metadata, operator).put("app.kubernetes.io/version", operator.version());
        ObjectNode spec = deployment.putObject("spec").put("replicas", 1);
        addNameLabel(spec.putObject("selector"), "matchLabels", operator);
        ObjectNode template = spec.putObject("template");
        addNameLabel(template.putObject("metadata"), operator);
        template.putObject("spec")
                .putArray("containers")
                .addObject()
                .put("name", "manager")
                .put("image", "k8ssandra/" + operator.label() + ":v" + operator.version());
        return deployment;
    }

    private static ObjectNode addNameLabel(ObjectNode metadata, SimulatedOperator operator) {
        return addNameLabel(metadata, "labels", operator);
    }

    private static ObjectNode addNameLabel(ObjectNode parent, String field, SimulatedOperator operator) {
        return parent.putObject(field).put(NAME_LABEL, operator.label());
    }

    /** Updates each Deployment's replica status as Kubernetes would, and returns the operators that have replicas. */
    Set<SimulatedOperator> refreshRunningOperators() {
        List<KubernetesObject> deployments = api.list(LabResourceKind.DEPLOYMENT.collectionPath()).stream()
                .map(KubernetesObject::new)
                .toList();
        deployments.stream().filter(OperatorDeployments::isOutOfDate).forEach(this::updateReplicaStatus);
        Set<SimulatedOperator> running = EnumSet.noneOf(SimulatedOperator.class);
        for (SimulatedOperator operator : SimulatedOperator.values()) {
            if (deployments.stream().anyMatch(deployment -> runsOperator(deployment, operator))) {
                running.add(operator);
            }
        }
        return running;
    }

    private static boolean runsOperator(KubernetesObject deployment, SimulatedOperator operator) {
        return deployment.label(NAME_LABEL).filter(operator.label()::equals).isPresent()
                && desiredReplicas(deployment) > 0;
    }

    private static int desiredReplicas(KubernetesObject deployment) {
        return deployment.spec().path("replicas").asInt(1);
    }

    private static boolean isOutOfDate(KubernetesObject deployment) {
        return deployment.status().path("availableReplicas").asInt() != desiredReplicas(deployment)
                || deployment.status().path("observedGeneration").asLong() != deployment.generation();
    }

    private void updateReplicaStatus(KubernetesObject deployment) {
        int replicas = desiredReplicas(deployment);
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.putObject("status")
                .put("observedGeneration", deployment.generation())
                .put("replicas", replicas)
                .put("updatedReplicas", replicas)
                .put("readyReplicas", replicas)
                .put("availableReplicas", replicas);
        api.mergePatch(
                LabResourceKind.DEPLOYMENT.objectPath(deployment.namespace(), deployment.name()) + "/status", change);
    }
}
