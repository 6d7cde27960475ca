package io.convoy.kubernetes.model;

import io.convoy.inventory.model.KubernetesAccess;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the K8ssandraCluster manifest for the new Kubernetes cluster.
 *
 * <ol>
 * <li>It copies the old specification, so that the nodes of both sides match in version, configuration, storage,
 * encryption, Medusa and Reaper.
 * <li>It replaces the datacenters with the inventory's new ones ({@link DatacenterSpecBuilder}).
 * <li>It names the old datacenters and some of their nodes as seeds, so that the new nodes join the existing ring.
 * <li>It applies the user's template last, which overrides everything else.
 * </ol>
 *
 * @param sourceCluster the existing K8ssandraCluster
 * @param location the namespace and name of the new resource
 */
public record NewCluster(K8ssandraCluster old, List<NewDatacenter> datacenters, KubernetesAccess place) {

    private static final String RESET_PROGRESS = "-Dcassandra.reset_bootstrap_progress=";

    public NewCluster {
        datacenters = List.copyOf(datacenters);
    }

    /**
     * Builds the complete manifest.
     *
     * @param externalDatacenters the Cassandra names of the existing datacenters
     * @param seeds the addresses of some of their nodes
     * @param template a partial K8ssandraCluster that is merged into the result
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

    /**
     * Adds {@code reset_bootstrap_progress=false} to every datacenter that does not set it. Without it, Cassandra 5.0
     * aborts the rebuild of a node that has streamed anything before, so no retry could succeed.
     */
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

    /** Returns the template's {@code spec} including its null values, which remove settings of the old cluster. */
    private static Map<String, Object> specOf(Resource template) {
        Object spec = template.tree().get("spec");
        return spec == null ? Map.of() : Map.of("spec", spec);
    }
}
