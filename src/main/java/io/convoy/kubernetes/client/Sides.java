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
public record Sides(Side old, Side fresh) {

    /**
     * One of the two Kubernetes clusters.
     *
     * @param location the context, namespace and name under which the K8ssandraCluster exists or will be created
     */
    public record Side(KubernetesAccess at, KubernetesApi api) {

        /** Finds a resource in the namespace of the K8ssandraCluster. */
        public Optional<Resource> find(ResourceKind kind, String name) {
            return api.find(kind, at.namespace(), name);
        }

        public Optional<K8ssandraCluster> cluster() {
            return find(ResourceKind.K8SSANDRA_CLUSTER, at.cluster()).map(K8ssandraCluster::new);
        }

        /**
         * Returns this side's K8ssandraCluster.
         *
         * @throws KubernetesException if it does not exist
         */
        public K8ssandraCluster existing() {
            return cluster().orElseThrow(() -> new KubernetesTrouble("There is no K8ssandraCluster " + at, true));
        }

        /**
         * Returns the K8ssandraCluster's datacenter that has this name in Cassandra.
         *
         * @throws KubernetesException if it does not exist
         */
        public K8ssandraDatacenter datacenter(String name) {
            return existing()
                    .datacenter(name)
                    .orElseThrow(() ->
                            new KubernetesTrouble("The K8ssandraCluster " + at + " has no datacenter " + name, true));
        }

        /** Lists the datacenter's pods that currently have an address. */
        public List<PodNode> pods(K8ssandraDatacenter datacenter) {
            return api.find(ResourceKind.CASSANDRA_DATACENTER, datacenter.namespace(), datacenter.resourceName())
                    .map(found -> new CassandraDatacenter(found).nodes())
                    .orElse(List.of());
        }

        public List<Resource> list(ResourceKind kind) {
            return api.list(kind, at.namespace());
        }
    }

    /** Opens both sides from the inventory. Rejects a cluster that lacks Kubernetes access settings for either side. */
    public static Sides of(Cluster cluster, KubernetesClusters clusters) {
        KubernetesAccess old = required(cluster, cluster.access(), "/access/kubernetes");
        KubernetesAccess fresh =
                required(cluster, cluster.target().flatMap(target -> target.access()), "/target/access/kubernetes");
        return new Sides(new Side(old, clusters.to(old)), new Side(fresh, clusters.to(fresh)));
    }

    /** Rejects a cluster whose inventory entry lacks Kubernetes access settings for the source or the target. */
    public static void require(Cluster cluster) {
        required(cluster, cluster.access(), "/access/kubernetes");
        required(cluster, cluster.target().flatMap(target -> target.access()), "/target/access/kubernetes");
    }

    private static KubernetesAccess required(Cluster cluster, Optional<Access> access, String pointer) {
        return access.flatMap(Access::kubernetes)
                .orElseThrow(() -> Refusal.invalid(
                        "The inventory does not say where the K8ssandraCluster of cluster " + cluster.name()
                                + " is on Kubernetes, or where it shall go: add "
                                + pointer.substring(1).replace('/', '.'),
                        List.of(Problem.at(pointer, "is missing: {kubeconfig, context, namespace, cluster}"))));
    }
}
