package io.convoy.kubernetes.planning;

import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.OperatorFound;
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
record KubernetesView(SideView old, SideView fresh, List<CassandraDatacenter> datacenters, Set<String> storageClasses) {

    KubernetesView {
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
    record SideView(
            String version,
            Optional<K8ssandraCluster> cluster,
            List<OperatorFound> operators,
            List<String> neighbours,
            List<String> missing) {

        SideView {
            operators = List.copyOf(operators);
            neighbours = List.copyOf(neighbours);
            missing = List.copyOf(missing);
        }

        SideView with(List<String> moreMissing) {
            return new SideView(
                    version,
                    cluster,
                    operators,
                    neighbours,
                    Stream.concat(missing.stream(), moreMissing.stream()).toList());
        }
    }
}
