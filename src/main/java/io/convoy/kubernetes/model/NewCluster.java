package io.convoy.kubernetes.model;

import io.convoy.inventory.model.KubernetesAccess;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The K8ssandraCluster for the new side. Pure.
 *
 * <ol>
 *   <li>Everything that the old one says, so that nodes of both sides are alike: version, configuration, storage, encryption, Medusa,
 *       Reaper.
 *   <li>Its datacenters are the inventory's new ones ({@link NewDatacenter}).
 *   <li>It knows the old datacenters by name and some of their nodes by address, so that its nodes join their ring.
 *   <li>What the customer's template says comes last, and wins.
 * </ol>
 *
 * @param old the cluster as it is
 * @param place where the new resource shall stand
 */
public record NewCluster(K8ssandraCluster old, List<NewDatacenter> datacenters, KubernetesAccess place) {

    private static final String RESET_PROGRESS = "-Dcassandra.reset_bootstrap_progress=";

    public NewCluster {
        datacenters = List.copyOf(datacenters);
    }

    /**
     * The whole resource.
     *
     * @param outside the datacenters that are there already, as Cassandra calls them
     * @param seeds addresses of some of their nodes
     * @param template a part of such a resource
     */
    public Resource manifest(List<String> outside, List<String> seeds, Resource template) {
        Map<String, Object> cassandra =
                new LinkedHashMap<>(old.resource().at("spec", "cassandra").tree());
        if (!old.cassandraName().equals(place.cluster()) || cassandra.containsKey("clusterName")) {
            cassandra.put("clusterName", old.cassandraName());
        }
        cassandra.put("superuserSecretRef", Map.of("name", old.superuserSecret()));
        cassandra.put("additionalSeeds", seeds);
        cassandra.put(
                "datacenters", datacenters.stream().map(NewDatacenter::tree).toList());
        Map<String, Object> spec = new LinkedHashMap<>(old.resource().at("spec").tree());
        spec.put("externalDatacenters", outside);
        spec.put("cassandra", cassandra);
        Map<String, Object> whole = new LinkedHashMap<>(MergePatch.apply(Map.of("spec", spec), specOf(template)));
        whole.put("apiVersion", ResourceKind.K8SSANDRA_CLUSTER.apiVersion());
        whole.put("kind", ResourceKind.K8SSANDRA_CLUSTER.word());
        whole.put("metadata", Map.of("name", place.cluster(), "namespace", place.namespace()));
        return place.standardRebuild() ? resumable(new Resource(whole)) : new Resource(whole);
    }

    /** Without this option Cassandra 5.0 aborts every rebuild of a node that has copied anything before, and no retry could succeed. */
    private static Resource resumable(Resource manifest) {
        List<Map<String, Object>> all = new K8ssandraCluster(manifest)
                .datacenters().stream().map(NewCluster::resumable).toList();
        return new Resource(
                MergePatch.apply(manifest.tree(), Map.of("spec", Map.of("cassandra", Map.of("datacenters", all)))));
    }

    private static Map<String, Object> resumable(K8ssandraDatacenter datacenter) {
        String[] path = {"config", "jvmOptions", "additionalOptions"};
        Resource given = datacenter.own().has(path) ? datacenter.own() : datacenter.common();
        List<String> options = new ArrayList<>(given.texts(path));
        if (options.stream().noneMatch(option -> option.startsWith(RESET_PROGRESS))) {
            options.add(RESET_PROGRESS + false);
        }
        return MergePatch.apply(
                datacenter.own().tree(), Map.of("config", Map.of("jvmOptions", Map.of("additionalOptions", options))));
    }

    /** With its nulls: they remove what the old cluster has. */
    private static Map<String, Object> specOf(Resource template) {
        Object spec = template.tree().get("spec");
        return spec == null ? Map.of() : Map.of("spec", spec);
    }
}
