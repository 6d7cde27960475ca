package io.convoy.kubernetes.planning;

import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.InstalledOperator;
import io.convoy.kubernetes.model.K8ssandraCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state of the source and target Kubernetes clusters at one moment.
 *
 * @param datacenters the CassandraDatacenter resources of the source cluster
 * @param storageClasses the names of the target's storage classes
 */
record KubernetesSnapshot(
        SideSnapshot source, SideSnapshot target, List<CassandraDatacenter> datacenters, Set<String> storageClasses) {

    KubernetesSnapshot {
        datacenters = List.copyOf(datacenters);
        storageClasses = Set.copyOf(storageClasses);
    }

    /**
     * The state of one Kubernetes cluster, source or target.
     *
     * @param version the version of the API server
     * @param cluster the K8ssandraCluster that the inventory names, if it exists
     * @param otherClusters the other K8ssandraClusters that the same operators manage
     * @param missingPermissions descriptions of the permissions that Convoy lacks
     */
    record SideSnapshot(
            String version,
            Optional<K8ssandraCluster> cluster,
            List<InstalledOperator> operators,
            List<String> otherClusters,
            List<String> missingPermissions) {

        SideSnapshot {
            operators = List.copyOf(operators);
            otherClusters = List.copyOf(otherClusters);
            missingPermissions = List.copyOf(missingPermissions);
        }

        SideSnapshot withMissingPermissions(List<String> additionalPermissions) {
            return new SideSnapshot(
                    version,
                    cluster,
                    operators,
                    otherClusters,
                    Stream.concat(missingPermissions.stream(), additionalPermissions.stream())
                            .toList());
        }
    }
}
