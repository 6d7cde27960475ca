package io.convoy.engine.k8ssandra.client;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KubernetesAccess;
import java.util.List;
import java.util.Optional;

/** The Kubernetes clusters of a K8ssandra migration's source (old side) and target (new side). */
public record KubernetesSides(KubernetesSide source, KubernetesSide target) {

    /**
     * Reads the Kubernetes access settings of the migration's source and target from the inventory, and throws if
     * either is missing.
     */
    public static KubernetesSides of(Cluster cluster, KubernetesClients kubernetesClients) {
        KubernetesAccess sourceAccess = requireKubernetesAccess(cluster, cluster.access(), "/access/kubernetes");
        KubernetesAccess targetAccess = requireKubernetesAccess(
                cluster, cluster.target().flatMap(target -> target.access()), "/target/access/kubernetes");
        return new KubernetesSides(
                new KubernetesSide(Deletable.Side.SOURCE, sourceAccess, kubernetesClients),
                new KubernetesSide(Deletable.Side.TARGET, targetAccess, kubernetesClients));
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
