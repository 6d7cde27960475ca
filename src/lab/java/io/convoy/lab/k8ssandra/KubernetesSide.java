package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Kubernetes clusters of the source or of the target of a migration: a control plane and its data planes.
 *
 * @param dataPlanes the separate data planes, by the {@code k8sContext} name under which the control plane knows them
 */
public record KubernetesSide(LabKubernetesCluster controlPlane, Map<String, LabKubernetesCluster> dataPlanes) {

    public Stream<LabKubernetesCluster> clusters() {
        return Stream.concat(Stream.of(controlPlane), dataPlanes.values().stream());
    }

    /** Returns all {@code k8sContext} names, starting with the empty name of the control plane. */
    Stream<String> contexts() {
        return Stream.concat(Stream.of(""), dataPlanes.keySet().stream());
    }

    public LabKubernetesClient apiOf(String k8sContext) {
        return Optional.ofNullable(k8sContext.isEmpty() ? controlPlane : dataPlanes.get(k8sContext))
                .orElseThrow(() -> new LabException("No known client for context-name " + k8sContext))
                .api();
    }

    /** Lists the objects of one kind in a namespace of all these clusters. */
    public List<KubernetesObject> list(LabResourceKind kind, String namespace) {
        return clusters()
                .flatMap(cluster -> cluster.api().list(kind.namespacePath(namespace)).stream())
                .map(KubernetesObject::new)
                .toList();
    }

    /** Gives the control plane a ClientConfig and a kubeconfig for each data plane. */
    void registerDataPlanes() {
        dataPlanes.forEach((name, cluster) -> {
            ObjectNode secret = KubernetesObject.parse("metadata: {name: %s}".formatted(name));
            secret.putObject("stringData").put("kubeconfig", cluster.formatAdministratorKubeconfig(name));
            controlPlane.api().createIfAbsent(LabResourceKind.SECRET.namespacePath(OperatorKind.NAMESPACE), secret);
            controlPlane
                    .api()
                    .createIfAbsent(
                            LabResourceKind.CLIENT_CONFIG.namespacePath(OperatorKind.NAMESPACE),
                            KubernetesObject.parse("""
                    apiVersion: config.k8ssandra.io/v1beta1
                    kind: ClientConfig
                    metadata: {name: %1$s}
                    spec: {contextName: %1$s, kubeConfigSecret: {name: %1$s}}
                    """.formatted(name)));
        });
    }
}
