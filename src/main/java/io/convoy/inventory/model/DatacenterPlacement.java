package io.convoy.inventory.model;

import java.util.Optional;

/**
 * Where one Cassandra datacenter runs on Kubernetes, and on what storage. In a migration target, each value that is
 * present overrides the default for the new datacenter.
 *
 * @param k8sContext k8ssandra-operator's name for the Kubernetes cluster that runs the datacenter (the data plane), or
 *     {@link #LOCAL} for the Kubernetes cluster that holds the K8ssandraCluster resource (the control plane)
 * @param resource the name of the CassandraDatacenter resource
 * @param storage the size of each node's data volume as a Kubernetes quantity, for example {@code 500Gi}
 */
public record DatacenterPlacement(
        Optional<String> k8sContext,
        Optional<String> namespace,
        Optional<String> resource,
        Optional<String> storageClass,
        Optional<String> storage) {

    public static final String LOCAL = "local";

    public static final DatacenterPlacement DEFAULT = new DatacenterPlacement(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    public DatacenterPlacement {
        k8sContext.ifPresent(KubernetesAccess::requireValidContext);
        namespace.ifPresent(KubernetesAccess::requireDnsLabel);
        resource.ifPresent(KubernetesAccess::requireDnsLabel);
        storageClass.ifPresent(DatacenterPlacement::requireStorageClass);
        storage.ifPresent(DatacenterPlacement::requireQuantity);
    }

    public static String requireStorageClass(String text) {
        if (!text.matches("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?")) {
            throw new IllegalArgumentException(
                    Quoted.of(text) + " is not the name of a storage class: use a-z, 0-9, and '-' or '.' inside");
        }
        return text;
    }

    public static String requireQuantity(String text) {
        if (!text.matches("\\d{1,19}(\\.\\d{1,9})?([KMGTPE]i|[mkMGTPE]|[eE]\\d{1,2})?")) {
            throw new IllegalArgumentException(Quoted.of(text) + " is not a size in Kubernetes: write it like 500Gi");
        }
        return text;
    }
}
