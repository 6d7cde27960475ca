package io.convoy.engine.k8ssandra.client;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.MigrationTarget;
import java.util.List;
import java.util.Optional;

/** The Kubernetes clusters of a K8ssandra migration's source (old side) and target (new side). Machines have no old side. */
public record KubernetesSides(Optional<KubernetesSide> sourceIfAny, KubernetesSide target) {

    /**
     * Reads the Kubernetes access settings of the migration's source and target from the inventory, and throws if
     * the target's are missing.
     */
    public static KubernetesSides of(Cluster cluster, KubernetesClients kubernetesClients) {
        return new KubernetesSides(
                cluster.access()
                        .flatMap(Access::kubernetes)
                        .map(access -> new KubernetesSide(Deletable.Side.SOURCE, access, kubernetesClients)),
                new KubernetesSide(Deletable.Side.TARGET, requireTargetAccess(cluster), kubernetesClients));
    }

    /** Returns the old side, for the steps that only a move within Kubernetes has. */
    public KubernetesSide source() {
        return sourceIfAny.orElseThrow(() -> new KubernetesException(
                "The inventory does not say where the old K8ssandraCluster is: add access.kubernetes", true));
    }

    /** Rejects a cluster whose inventory entry lacks Kubernetes access settings for the target. */
    public static KubernetesAccess requireTargetAccess(Cluster cluster) {
        return cluster.target()
                .flatMap(MigrationTarget::access)
                .flatMap(Access::kubernetes)
                .orElseThrow(() -> Refusal.invalid(
                        "The inventory does not say where the K8ssandraCluster of cluster " + cluster.name()
                                + " shall go: add target.access.kubernetes",
                        List.of(Problem.at(
                                "/target/access/kubernetes",
                                "is missing: {kubeconfig, context, namespace, cluster}"))));
    }
}
