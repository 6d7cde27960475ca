package io.convoy.kubernetes.planning;

import io.convoy.inventory.model.Cluster;
import io.convoy.kubernetes.client.KubernetesApi;
import io.convoy.kubernetes.client.KubernetesClients;
import io.convoy.kubernetes.client.KubernetesSides;
import io.convoy.kubernetes.client.RbacPermission;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.InstalledOperator;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.kubernetes.planning.KubernetesSnapshot.SideSnapshot;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the state of the source and target Kubernetes clusters without changing anything. Resources that Convoy may not
 * read are omitted, and the missing permissions are listed.
 */
@Singleton
final class KubernetesStateReader {

    private final KubernetesClients kubernetesClients;

    KubernetesStateReader(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    /**
     * Reads both Kubernetes clusters, and throws {@link io.convoy.kubernetes.client.KubernetesException} if either does
     * not respond.
     */
    KubernetesSnapshot readSnapshot(Cluster cluster) {
        KubernetesSides sides = KubernetesSides.of(cluster, kubernetesClients);
        SideSnapshot source = checkOperatorPermissions(
                readSide(
                        sides.source(),
                        RequiredKubernetesPermissions.forSource(
                                sides.source().location().namespace())),
                sides.source().api());
        SideSnapshot target = readSide(sides.target(), listTargetPermissions(sides.target(), source));
        return new KubernetesSnapshot(
                source,
                target,
                source.cluster()
                        .map(sourceCluster -> readDatacenters(sourceCluster, sides.source()))
                        .orElse(List.of()),
                listResourceNames(sides.target().api(), ResourceKind.STORAGE_CLASS, KubernetesApi.ALL_NAMESPACES));
    }

    private static List<RbacPermission> listTargetPermissions(
            KubernetesSides.KubernetesSide target, SideSnapshot source) {
        String namespace = target.location().namespace();
        List<RbacPermission> requiredPermissions = new ArrayList<>(RequiredKubernetesPermissions.forTarget(namespace));
        if (target.location().standardRebuild()) {
            requiredPermissions.addAll(RequiredKubernetesPermissions.forRebuild(namespace));
        }
        // The user's template, which overrides parts of the new K8ssandraCluster, may add Medusa even if the source has
        // none.
        if (target.location().template().isPresent()
                || source.cluster().filter(K8ssandraCluster::hasMedusa).isPresent()) {
            requiredPermissions.addAll(RequiredKubernetesPermissions.forBackup(namespace));
        }
        return requiredPermissions;
    }

    /**
     * Returns the snapshot with the RBAC permissions added that Convoy lacks for scaling this Kubernetes cluster's
     * operators to zero. It is called only for the source, because the target's operators keep running.
     */
    private static SideSnapshot checkOperatorPermissions(SideSnapshot side, KubernetesApi api) {
        List<RbacPermission> requiredPermissions = side.operators().stream()
                .map(installedOperator -> installedOperator.operator().namespace())
                .distinct()
                .flatMap(namespace -> RequiredKubernetesPermissions.forOperators(namespace).stream())
                .toList();
        return side.withMissingPermissions(findMissingPermissions(api, requiredPermissions));
    }

    private static SideSnapshot readSide(
            KubernetesSides.KubernetesSide side, List<RbacPermission> requiredPermissions) {
        KubernetesApi api = side.api();
        String namespace = side.location().namespace();
        Optional<K8ssandraCluster> cluster =
                canRead(api, ResourceKind.K8SSANDRA_CLUSTER, namespace, "get") ? side.findCluster() : Optional.empty();
        List<InstalledOperator> operators = listVisibleResources(api, ResourceKind.DEPLOYMENT, namespace)
                .flatMap(deployment -> InstalledOperator.detect(deployment).stream())
                .toList();
        return new SideSnapshot(
                api.version(),
                cluster,
                operators,
                listVisibleResources(api, ResourceKind.K8SSANDRA_CLUSTER, namespace)
                        .filter(other -> !other.namespace().equals(namespace)
                                || !other.name().equals(side.location().cluster()))
                        .map(other -> other.namespace() + "/" + other.name())
                        .toList(),
                findMissingPermissions(api, requiredPermissions));
    }

    private static List<String> findMissingPermissions(KubernetesApi api, List<RbacPermission> requiredPermissions) {
        return requiredPermissions.stream()
                .filter(permission -> !api.isAllowed(permission))
                .map(RbacPermission::toString)
                .toList();
    }

    /** Lists resources in all namespaces if Convoy may, or else in the given namespace only. */
    private static Stream<Resource> listVisibleResources(KubernetesApi api, ResourceKind kind, String namespace) {
        if (canRead(api, kind, KubernetesApi.ALL_NAMESPACES, "list")) {
            return api.list(kind, KubernetesApi.ALL_NAMESPACES).stream();
        }
        return canRead(api, kind, namespace, "list") ? api.list(kind, namespace).stream() : Stream.empty();
    }

    private static boolean canRead(KubernetesApi api, ResourceKind kind, String namespace, String verb) {
        return api.isAllowed(new RbacPermission(verb, kind, namespace));
    }

    private static Set<String> listResourceNames(KubernetesApi api, ResourceKind kind, String namespace) {
        return canRead(api, kind, namespace, "list")
                ? api.list(kind, namespace).stream().map(Resource::name).collect(Collectors.toSet())
                : Set.of();
    }

    private static List<CassandraDatacenter> readDatacenters(
            K8ssandraCluster cluster, KubernetesSides.KubernetesSide side) {
        return cluster.datacenters().stream()
                .filter(datacenter -> datacenter.context().isEmpty())
                .filter(datacenter ->
                        canRead(side.api(), ResourceKind.CASSANDRA_DATACENTER, datacenter.namespace(), "get"))
                .flatMap(datacenter -> side
                        .api()
                        .find(ResourceKind.CASSANDRA_DATACENTER, datacenter.namespace(), datacenter.resourceName())
                        .stream())
                .map(CassandraDatacenter::new)
                .toList();
    }
}
