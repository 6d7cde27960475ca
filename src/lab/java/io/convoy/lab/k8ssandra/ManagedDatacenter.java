package io.convoy.lab.k8ssandra;

import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A CassandraDatacenter of a K8ssandraCluster, with the API server of the data plane that holds it. */
record ManagedDatacenter(LabKubernetesClient api, KubernetesObject resource) {

    /** Returns a cluster's datacenters in all planes, by their resource names. */
    static Map<String, ManagedDatacenter> listOf(KubernetesObject cluster, KubernetesSide side) {
        Map<String, ManagedDatacenter> datacenters = new TreeMap<>();
        side.clusters()
                .forEach(plane -> plane.api().list(LabResourceKind.CASSANDRA_DATACENTER.collectionPath()).stream()
                        .map(KubernetesObject::new)
                        .filter(datacenter -> belongsTo(datacenter, cluster))
                        .forEach(datacenter ->
                                datacenters.put(datacenter.name(), new ManagedDatacenter(plane.api(), datacenter))));
        return datacenters;
    }

    static boolean belongsTo(KubernetesObject object, KubernetesObject cluster) {
        return object.hasLabel(K8ssandraNames.CLUSTER_LABEL, cluster.name())
                && object.hasLabel(K8ssandraNames.CLUSTER_NAMESPACE_LABEL, cluster.namespace());
    }

    CassandraDatacenterSpec spec() {
        return new CassandraDatacenterSpec(resource);
    }

    boolean isReady() {
        return resource.hasCondition("Ready")
                && resource.status().path("cassandraOperatorProgress").asText().equals("Ready")
                && resource.status().path("observedGeneration").asLong() == resource.generation();
    }

    List<String> listSeedAddresses() {
        return spec().listPods(api).stream()
                .filter(pod -> pod.hasLabel(K8ssandraNames.POD_SEED, "true"))
                .map(CassandraDatacenterReconciler::addressOf)
                .toList();
    }

    /** Removes k8ssandra-operator's finalizer, which takes cass-operator's webhook, and deletes the datacenter. */
    void delete() {
        Finalizers.remove(api, LabResourceKind.CASSANDRA_DATACENTER, resource, K8ssandraNames.CLUSTER_FINALIZER);
        api.delete(LabResourceKind.CASSANDRA_DATACENTER.pathOf(resource));
    }
}
