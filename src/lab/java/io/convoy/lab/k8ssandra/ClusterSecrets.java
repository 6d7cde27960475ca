package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Simulates how k8ssandra-operator generates the secrets of a cluster's superuser, Reaper and Medusa, and replicates them to
 * the data planes. A secret that exists already is kept, and its replicas outlive the cluster.
 */
record ClusterSecrets(KubernetesSide side, KubernetesObject cluster) {

    String superuserName() {
        return nameOf("/cassandra/superuserSecretRef", "superuser");
    }

    /** Returns the secrets of the tools that have a CQL role. */
    List<String> listToolUserNames() {
        return Stream.of("reaper", "medusa")
                .filter(cluster.spec()::has)
                .map(tool -> nameOf("/" + tool + "/cassandraUserSecretRef", tool))
                .toList();
    }

    private List<String> listNames() {
        List<String> names = new ArrayList<>(listToolUserNames());
        names.add(superuserName());
        if (cluster.spec().has("reaper")) {
            names.add(nameOf("/reaper/uiUserSecretRef", "reaper-ui"));
        }
        return names;
    }

    private String nameOf(String reference, String defaultSuffix) {
        String name = cluster.spec().at(reference + "/name").asText();
        return name.isEmpty() ? K8ssandraClusterReconciler.ringNameOf(cluster) + "-" + defaultSuffix : name;
    }

    void ensureAndReplicate() {
        for (String name : listNames()) {
            KubernetesObject secret = find(name).orElseGet(() -> generate(name));
            ObjectNode replica =
                    KubernetesObject.parse("{apiVersion: v1, kind: Secret, metadata: {name: %s}}".formatted(name));
            replica.set("data", secret.json().path("data"));
            forEachReplica(name, (api, path) -> api.apply(path, OperatorKind.K8SSANDRA.program(), replica));
        }
    }

    /** Deletes the replicas of generated secrets. The garbage collector deletes the originals with the cluster. */
    void deleteGeneratedReplicas() {
        listNames().stream()
                .filter(name -> find(name)
                        .filter(secret -> secret.json()
                                .at("/metadata/ownerReferences")
                                .findValuesAsText("uid")
                                .contains(cluster.uid()))
                        .isPresent())
                .forEach(name -> forEachReplica(name, LabKubernetesClient::delete));
    }

    private void forEachReplica(String name, BiConsumer<LabKubernetesClient, String> action) {
        DatacenterManifest.listOf(cluster).stream()
                .filter(datacenter -> !datacenter.context().isEmpty()
                        || !datacenter.namespace().equals(cluster.namespace()))
                .forEach(datacenter -> action.accept(
                        side.apiOf(datacenter.context()),
                        LabResourceKind.SECRET.objectPath(datacenter.namespace(), name)));
    }

    private Optional<KubernetesObject> find(String name) {
        return side.controlPlane()
                .api()
                .get(LabResourceKind.SECRET.objectPath(cluster.namespace(), name))
                .map(KubernetesObject::new);
    }

    private KubernetesObject generate(String name) {
        ObjectNode secret = KubernetesObject.parse("metadata: {name: %s}".formatted(name));
        secret.withArray("/metadata/ownerReferences").add(cluster.toOwnerReference());
        secret.putObject("stringData")
                .put("username", name)
                .put("password", UUID.randomUUID().toString());
        return new KubernetesObject(
                side.controlPlane().api().create(LabResourceKind.SECRET.namespacePath(cluster.namespace()), secret));
    }
}
