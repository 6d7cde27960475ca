package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.util.Map;

/** Installs the operators' Deployments in one Kubernetes cluster, as their Helm chart does for all namespaces. */
record OperatorDeployments(LabKubernetesClient api) {

    void install(boolean isControlPlane) {
        for (OperatorKind operator : OperatorKind.values()) {
            ObjectNode deployment = buildDeployment(
                    operator.deployment(), operator.image(), Map.of(K8ssandraNames.NAME_LABEL, operator.program()));
            deployment.withObject("/metadata/annotations").put("meta.helm.sh/release-name", OperatorKind.NAMESPACE);
            if (operator == OperatorKind.K8SSANDRA) {
                deployment
                        .withArray("/spec/template/spec/containers/0/env")
                        .addObject()
                        .put("name", OperatorKind.CONTROL_PLANE_VARIABLE)
                        .put("value", Boolean.toString(isControlPlane));
            }
            api.createIfAbsent(LabResourceKind.DEPLOYMENT.namespacePath(OperatorKind.NAMESPACE), deployment);
        }
    }

    /** Builds a Deployment of one pod, which is selected by its labels and the Deployment's name. */
    static ObjectNode buildDeployment(String name, String image, Map<String, String> labels) {
        ObjectNode deployment = KubernetesObject.parse("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s}
                spec:
                  selector: {matchLabels: {deployment: %1$s}}
                  template:
                    metadata: {labels: {deployment: %1$s}}
                    spec: {containers: [{name: main, image: "%2$s"}]}
                """.formatted(name, image));
        labels.forEach(deployment.withObject("/metadata/labels")::put);
        labels.forEach(deployment.withObject("/spec/template/metadata/labels")::put);
        return deployment;
    }

    boolean areAvailable() {
        return api.list(LabResourceKind.DEPLOYMENT.namespacePath(OperatorKind.NAMESPACE)).stream()
                .allMatch(
                        deployment -> deployment.at("/status/availableReplicas").asInt() > 0);
    }
}
