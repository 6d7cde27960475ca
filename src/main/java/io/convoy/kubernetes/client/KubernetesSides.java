package io.convoy.kubernetes.client;

import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.CassandraDatacenter.PodNode;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.K8ssandraDatacenter;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import java.util.List;
import java.util.Optional;

/** The old and the new Kubernetes cluster of a K8ssandra migration. */
public record KubernetesSides(KubernetesSide source, KubernetesSide target) {

    /**
     * One of the two Kubernetes clusters.
     *
     * @param location the context, namespace and name under which the K8ssandraCluster exists or will be created
     */
    public record KubernetesSide(KubernetesAccess location, KubernetesApi api) {

        /** Finds a resource in the namespace of the K8ssandraCluster. */
        public Optional<Resource> find(ResourceKind kind, String name) {
            return api.find(kind, location.namespace(), name);
        }

        public Optional<K8ssandraCluster> findCluster() {
            return find(ResourceKind.K8SSANDRA_CLUSTER, location.cluster()).map(K8ssandraCluster::new);
        }

        /**
         * Returns the K8ssandraCluster that the inventory names in this Kubernetes cluster.
         *
         * @throws KubernetesException if it does not exist
         */
        public K8ssandraCluster requireCluster() {
            return findCluster()
                    .orElseThrow(() -> new KubernetesException("There is no K8ssandraCluster " + location, true));
        }

        /**
         * Returns the K8ssandraCluster's datacenter that has this name in Cassandra.
         *
         * @throws KubernetesException if it does not exist
         */
        public K8ssandraDatacenter requireDatacenter(String name) {
            return requireCluster()
                    .findDatacenter(name)
                    .orElseThrow(() -> new KubernetesException(
                            "The K8ssandraCluster " + location + " has no datacenter " + name, true));
        }

        /** Lists the datacenter's pods that currently have an address. */
        public List<PodNode> listPods(K8ssandraDatacenter datacenter) {
            return api.find(ResourceKind.CASSANDRA_DATACENTER, datacenter.namespace(), datacenter.resourceName())
                    .map(resource -> new CassandraDatacenter(resource).nodes())
                    .orElse(List.of());
        }

        public List<Resource> list(ResourceKind kind) {
            return api.list(kind, location.namespace());
        }
    }

    /**
     * Creates clients for the old and the new Kubernetes cluster from the inventory. Throws if the inventory lacks the
     * access settings for either.
     */
    public static KubernetesSides of(Cluster cluster, KubernetesClients kubernetesClients) {
        KubernetesAccess sourceAccess = requireKubernetesAccess(cluster, cluster.access(), "/access/kubernetes");
        KubernetesAccess targetAccess = requireKubernetesAccess(
                cluster, cluster.target().flatMap(target -> target.access()), "/target/access/kubernetes");
        return new KubernetesSides(
                new KubernetesSide(sourceAccess, kubernetesClients.getApi(sourceAccess)),
                new KubernetesSide(targetAccess, kubernetesClients.getApi(targetAccess)));
    }

    /** Rejects a cluster whose inventory entry lacks Kubernetes access settings for the source or the target. */
    public static void requireAccessSettings(Cluster cluster) {
        requireKubernetesAccess(cluster, cluster.access(), "/access/kubernetes");
        requireKubernetesAccess(
                cluster, cluster.target().flatMap(target -> target.access()), "/target/access/kubernetes");
    }

    private static KubernetesAccess requireKubernetesAccess(Cluster cluster, Optional<Access> access, String pointer) {
        return access.flatMap(Access::kubernetes)
                .orElseThrow(() -> Refusal.invalid(
                        "The inventory does not say where the K8ssandraCluster of cluster " + cluster.name()
                                + " is on Kubernetes, or where it shall go: add "
                                + pointer.substring(1).replace('/', '.'),
                        List.of(Problem.at(pointer, "is missing: {kubeconfig, context, namespace, cluster}"))));
    }
}
