package io.convoy.kubernetes.planning;

import io.convoy.inventory.model.Cluster;
import io.convoy.kubernetes.client.KubernetesApi;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.Permission;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.OperatorFound;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.kubernetes.planning.KubernetesView.SideView;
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
final class KubernetesSurvey {

    private final KubernetesClusters clusters;

    KubernetesSurvey(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    /**
     * Reads both Kubernetes clusters, and throws {@link io.convoy.kubernetes.client.KubernetesException} if either does
     * not respond.
     */
    KubernetesView look(Cluster cluster) {
        Sides sides = Sides.of(cluster, clusters);
        SideView old = withOperators(
                side(sides.old(), NeededPermissions.old(sides.old().at().namespace())),
                sides.old().api());
        SideView fresh = side(sides.fresh(), neededOn(sides.fresh(), old));
        return new KubernetesView(
                old,
                fresh,
                old.cluster().map(found -> datacenters(found, sides.old())).orElse(List.of()),
                names(sides.fresh().api(), ResourceKind.STORAGE_CLASS, KubernetesApi.EVERYWHERE));
    }

    private static List<Permission> neededOn(Sides.Side fresh, SideView old) {
        String namespace = fresh.at().namespace();
        List<Permission> needed = new ArrayList<>(NeededPermissions.fresh(namespace));
        if (fresh.at().standardRebuild()) {
            needed.addAll(NeededPermissions.rebuild(namespace));
        }
        // A template may add Medusa even if the source has none.
        if (fresh.at().template().isPresent()
                || old.cluster().filter(K8ssandraCluster::hasMedusa).isPresent()) {
            needed.addAll(NeededPermissions.backup(namespace));
        }
        return needed;
    }

    /**
     * Adds the permissions that are missing for pausing the side's operators. Only the source's operators are ever
     * paused.
     */
    private static SideView withOperators(SideView side, KubernetesApi api) {
        List<Permission> needed = side.operators().stream()
                .map(found -> found.operator().namespace())
                .distinct()
                .flatMap(namespace -> NeededPermissions.operators(namespace).stream())
                .toList();
        return side.with(missing(api, needed));
    }

    private static SideView side(Sides.Side side, List<Permission> needed) {
        KubernetesApi api = side.api();
        String namespace = side.at().namespace();
        Optional<K8ssandraCluster> cluster =
                mayRead(api, ResourceKind.K8SSANDRA_CLUSTER, namespace, "get") ? side.cluster() : Optional.empty();
        List<OperatorFound> operators = visible(api, ResourceKind.DEPLOYMENT, namespace)
                .flatMap(deployment -> OperatorFound.of(deployment).stream())
                .toList();
        return new SideView(
                api.version(),
                cluster,
                operators,
                visible(api, ResourceKind.K8SSANDRA_CLUSTER, namespace)
                        .filter(other -> !other.namespace().equals(namespace)
                                || !other.name().equals(side.at().cluster()))
                        .map(other -> other.namespace() + "/" + other.name())
                        .toList(),
                missing(api, needed));
    }

    private static List<String> missing(KubernetesApi api, List<Permission> needed) {
        return needed.stream()
                .filter(permission -> !api.may(permission))
                .map(Permission::toString)
                .toList();
    }

    /** Lists resources in all namespaces if Convoy may, or else in the given namespace only. */
    private static Stream<Resource> visible(KubernetesApi api, ResourceKind kind, String namespace) {
        if (mayRead(api, kind, KubernetesApi.EVERYWHERE, "list")) {
            return api.list(kind, KubernetesApi.EVERYWHERE).stream();
        }
        return mayRead(api, kind, namespace, "list") ? api.list(kind, namespace).stream() : Stream.empty();
    }

    private static boolean mayRead(KubernetesApi api, ResourceKind kind, String namespace, String verb) {
        return api.may(new Permission(verb, kind, namespace));
    }

    private static Set<String> names(KubernetesApi api, ResourceKind kind, String namespace) {
        return mayRead(api, kind, namespace, "list")
                ? api.list(kind, namespace).stream().map(Resource::name).collect(Collectors.toSet())
                : Set.of();
    }

    private static List<CassandraDatacenter> datacenters(K8ssandraCluster cluster, Sides.Side side) {
        return cluster.datacenters().stream()
                .filter(datacenter -> datacenter.context().isEmpty())
                .filter(datacenter ->
                        mayRead(side.api(), ResourceKind.CASSANDRA_DATACENTER, datacenter.namespace(), "get"))
                .flatMap(datacenter -> side
                        .api()
                        .find(ResourceKind.CASSANDRA_DATACENTER, datacenter.namespace(), datacenter.resourceName())
                        .stream())
                .map(CassandraDatacenter::new)
                .toList();
    }
}
