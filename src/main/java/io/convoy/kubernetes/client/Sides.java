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

/** The two ends of a move between Kubernetes clusters. */
public record Sides(Side old, Side fresh) {

    /**
     * One end.
     *
     * @param at where the K8ssandraCluster is, or shall be
     */
    public record Side(KubernetesAccess at, KubernetesApi api) {

        /** A resource in the namespace of the K8ssandraCluster. */
        public Optional<Resource> find(ResourceKind kind, String name) {
            return api.find(kind, at.namespace(), name);
        }

        public Optional<K8ssandraCluster> cluster() {
            return find(ResourceKind.K8SSANDRA_CLUSTER, at.cluster()).map(K8ssandraCluster::new);
        }

        /** Its K8ssandraCluster, where a step relies on there being one. */
        public K8ssandraCluster existing() {
            return cluster().orElseThrow(() -> new KubernetesTrouble("There is no K8ssandraCluster " + at, true));
        }

        /** One of its K8ssandraCluster, by Cassandra's name for it. */
        public K8ssandraDatacenter datacenter(String name) {
            return existing()
                    .datacenter(name)
                    .orElseThrow(() ->
                            new KubernetesTrouble("The K8ssandraCluster " + at + " has no datacenter " + name, true));
        }

        /** Those that have an address now. */
        public List<PodNode> pods(K8ssandraDatacenter datacenter) {
            return api.find(ResourceKind.CASSANDRA_DATACENTER, datacenter.namespace(), datacenter.resourceName())
                    .map(found -> new CassandraDatacenter(found).nodes())
                    .orElse(List.of());
        }

        public List<Resource> list(ResourceKind kind) {
            return api.list(kind, at.namespace());
        }
    }

    /** Reads from the inventory where they are; refuses a cluster of which it does not say that. */
    public static Sides of(Cluster cluster, KubernetesClusters clusters) {
        KubernetesAccess old = required(cluster, cluster.access(), "/access/kubernetes");
        KubernetesAccess fresh =
                required(cluster, cluster.target().flatMap(target -> target.access()), "/target/access/kubernetes");
        return new Sides(new Side(old, clusters.to(old)), new Side(fresh, clusters.to(fresh)));
    }

    /** Refuses a cluster of which the inventory does not say where it is on Kubernetes, and where it shall go. */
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
