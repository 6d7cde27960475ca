package io.convoy.engine.k8ssandra.client;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter.PodNode;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.PlainDatacenterConverter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.OperatorNames;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Gives access to the Kubernetes clusters on the old (source) or the new (target) side of a migration. A side has a
 * control plane, which holds the K8ssandraCluster, and data planes, in which its datacenters run. One Kubernetes
 * cluster can be both.
 */
public record KubernetesSide(Deletable.Side side, KubernetesAccess location, KubernetesClients clients) {

    /** Returns the client of the control plane. */
    public KubernetesApi api() {
        return clients.getApi(location);
    }

    public KubernetesApi apiAt(Place place) {
        if (place.context().isPresent() && location.kubeconfig().isEmpty()) {
            throw new KubernetesException("The plan uses " + place + ", but the inventory names no kubeconfig", true);
        }
        return clients.getApi(place.context().map(location::withContext).orElse(location));
    }

    /** Returns the namespace of the K8ssandraCluster in the control plane. */
    public Place home() {
        return new Place(Optional.empty(), location.namespace());
    }

    /** Finds a resource in the namespace of the K8ssandraCluster. */
    public Optional<Resource> find(ResourceKind kind, String name) {
        return find(kind, home(), name);
    }

    public Optional<Resource> find(ResourceKind kind, Place place, String name) {
        return apiAt(place).find(kind, place.namespace(), name);
    }

    public Optional<K8ssandraCluster> findCluster() {
        return find(ResourceKind.K8SSANDRA_CLUSTER, location.cluster()).map(K8ssandraCluster::new);
    }

    /**
     * Finds the K8ssandraCluster. If there is none, looks for CassandraDatacenters that cass-operator manages without
     * k8ssandra-operator ("plain" datacenters), and presents them as an equivalent K8ssandraCluster.
     */
    public Optional<K8ssandraCluster> findClusterOrPlainDatacenters() {
        return findCluster().or(this::findPlainDatacenters);
    }

    /**
     * Searches for CassandraDatacenters that cass-operator manages without k8ssandra-operator, in every kubeconfig
     * context and namespace that the inventory gives for the cluster.
     */
    private Optional<K8ssandraCluster> findPlainDatacenters() {
        List<Optional<String>> k8sContexts = new ArrayList<>(List.of(Optional.empty()));
        location.contexts().keySet().forEach(name -> k8sContexts.add(Optional.of(name)));
        Set<String> namespaces = new TreeSet<>(Set.of(location.namespace()));
        location.datacenters()
                .values()
                .forEach(placement -> placement.namespace().ifPresent(namespaces::add));
        // The control plane and a data plane may be the same Kubernetes cluster, so a datacenter can be found twice.
        // The later entry, which has the data plane's k8sContext, then replaces the earlier one.
        Map<String, PlainDatacenterConverter.Member> members = new TreeMap<>();
        for (Optional<String> k8sContext : k8sContexts) {
            for (String namespace : namespaces) {
                apiAt(new Place(k8sContext.map(location.contexts()::get), namespace))
                        .listIfPossible(ResourceKind.CASSANDRA_DATACENTER, namespace, Map.of())
                        .stream()
                        .map(CassandraDatacenter::new)
                        .filter(datacenter -> !datacenter.belongsToK8ssandraCluster())
                        .filter(datacenter -> OperatorNames.toResourceName(datacenter.clusterName())
                                .equals(location.cluster()))
                        .forEach(datacenter -> members.put(
                                datacenter.cassandraName(),
                                new PlainDatacenterConverter.Member(datacenter, k8sContext)));
            }
        }
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(PlainDatacenterConverter.toCluster(location, List.copyOf(members.values())));
    }

    /**
     * Returns the K8ssandraCluster that the inventory names.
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

    /**
     * Returns where the datacenter runs.
     *
     * @throws KubernetesException if the inventory does not map its {@code k8sContext}
     */
    public DatacenterLocation locate(K8ssandraDatacenter datacenter) {
        return datacenter
                .findLocation(location)
                .orElseThrow(() -> new KubernetesException(
                        "Datacenter " + datacenter.cassandraName() + " has the k8sContext '"
                                + datacenter.context().orElse("") + "': add it to 'contexts' in the inventory",
                        true));
    }

    /** Returns the client of the datacenter's data plane. */
    public KubernetesApi apiOf(K8ssandraDatacenter datacenter) {
        return apiAt(locate(datacenter).place());
    }

    /** Finds the CassandraDatacenter, unless the resource of that name belongs to another Cassandra cluster. */
    public Optional<CassandraDatacenter> findDatacenter(DatacenterLocation datacenter) {
        return find(ResourceKind.CASSANDRA_DATACENTER, datacenter.place(), datacenter.name())
                .map(CassandraDatacenter::new)
                .filter(found -> belongsToCluster(found, datacenter));
    }

    /** Returns whether the CassandraDatacenter is gone for certain, so that its volumes may be deleted. */
    public boolean isDatacenterGone(DatacenterLocation datacenter) {
        return findOrListDatacenter(datacenter)
                .filter(found -> belongsToCluster(new CassandraDatacenter(found), datacenter))
                .isEmpty();
    }

    /**
     * Finds the resource with the datacenter's name, and confirms its absence with a list. An API server also answers
     * "not found" while it does not serve the kind, and only the list fails then.
     */
    private Optional<Resource> findOrListDatacenter(DatacenterLocation datacenter) {
        Place place = datacenter.place();
        return find(ResourceKind.CASSANDRA_DATACENTER, place, datacenter.name())
                .or(() -> apiAt(place).list(ResourceKind.CASSANDRA_DATACENTER, place.namespace()).stream()
                        .filter(resource -> resource.name().equals(datacenter.name()))
                        .findFirst());
    }

    private static boolean belongsToCluster(CassandraDatacenter found, DatacenterLocation datacenter) {
        return OperatorNames.toLabelValue(found.clusterName()).equals(datacenter.clusterLabel());
    }

    /**
     * Returns a description of the conflict if a CassandraDatacenter that this cluster names already belongs to another
     * cluster. k8ssandra-operator finds a CassandraDatacenter by name alone, so deleting this cluster would also delete
     * the other cluster's datacenter.
     */
    public Optional<String> findNameConflict(K8ssandraCluster cluster) {
        return cluster.datacenters().stream()
                .flatMap(datacenter -> {
                    DatacenterLocation where = locate(datacenter);
                    return findOrListDatacenter(where)
                            .flatMap(found -> found.findLabel(K8ssandraCluster.CLUSTER_LABEL)
                                    .or(() -> found.textAt("spec", "clusterName")))
                            .filter(owner -> !owner.equals(cluster.name()))
                            .map(owner -> "The CassandraDatacenter " + where.name() + " in " + where.place()
                                    + " belongs to " + owner)
                            .stream();
                })
                .findFirst();
    }

    /** Lists the datacenter's volume claims, which are selected by both the cluster's and the datacenter's label. */
    public List<Resource> listVolumeClaims(DatacenterLocation datacenter) {
        return selectMembers(
                apiAt(datacenter.place())
                        .list(ResourceKind.VOLUME_CLAIM, datacenter.place().namespace(), selectCluster(datacenter)),
                datacenter);
    }

    /**
     * Lists the datacenter's pods that currently have an address. If Convoy sees no pod, it uses the addresses in
     * cass-operator's status, which can be outdated.
     */
    public List<PodNode> listPods(K8ssandraDatacenter datacenter) {
        DatacenterLocation where = locate(datacenter);
        List<Resource> pods = listPodResources(where);
        return pods.isEmpty()
                ? findDatacenter(where).map(CassandraDatacenter::nodes).orElse(List.of())
                : pods.stream()
                        .flatMap(pod -> PodNode.fromPod(pod, datacenter.usesNodePorts()).stream())
                        .toList();
    }

    /** Lists the datacenter's pods in any state. The list is empty if Convoy lacks the permission to list pods. */
    public List<Resource> listPodResources(DatacenterLocation datacenter) {
        return selectMembers(
                apiAt(datacenter.place())
                        .listIfPossible(ResourceKind.POD, datacenter.place().namespace(), selectCluster(datacenter)),
                datacenter);
    }

    /** Requests the deletion of a K8ssandraCluster. Its operators then delete its nodes and their volumes. */
    public void deleteCluster(String name, DeletionProof proof) {
        proof.require(new Deletable.KubernetesCluster(side, name));
        api().delete(ResourceKind.K8SSANDRA_CLUSTER, location.namespace(), name);
    }

    public void deleteDatacenter(DatacenterLocation datacenter, DeletionProof proof) {
        proof.require(new Deletable.KubernetesDatacenter(side, datacenter.name()));
        apiAt(datacenter.place())
                .delete(ResourceKind.CASSANDRA_DATACENTER, datacenter.place().namespace(), datacenter.name());
    }

    /** Requests the deletion of the datacenter's volume claims, and returns how many still exist. */
    public int deleteVolumeClaims(DatacenterLocation datacenter, DeletionProof proof) {
        proof.require(new Deletable.KubernetesDatacenter(side, datacenter.name()));
        List<Resource> claims = listVolumeClaims(datacenter);
        claims.stream().filter(claim -> !claim.isBeingDeleted()).forEach(claim -> apiAt(datacenter.place())
                .delete(ResourceKind.VOLUME_CLAIM, datacenter.place().namespace(), claim.name()));
        return claims.size();
    }

    private static Map<String, String> selectCluster(DatacenterLocation datacenter) {
        return Map.of(CassandraDatacenter.CLUSTER_LABEL, datacenter.clusterLabel());
    }

    private static List<Resource> selectMembers(List<Resource> resources, DatacenterLocation datacenter) {
        return resources.stream()
                .filter(resource -> resource.findLabel(CassandraDatacenter.DATACENTER_LABEL)
                        .filter(datacenter.datacenterLabels()::contains)
                        .isPresent())
                .toList();
    }
}
