package io.convoy.engine.k8ssandra.model;

import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.DatacenterPlacement;
import io.convoy.inventory.model.KubernetesAccess;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Builds one datacenter of the new K8ssandraCluster, with the options of the datacenter that it replaces and with its
 * own racks.
 *
 * @param replaced the old datacenter
 * @param planned the new datacenter as the inventory describes it
 */
public record DatacenterSpecBuilder(K8ssandraDatacenter replaced, Datacenter planned) {

    private static final String SKIP_USERS_ANNOTATION = "cassandra.datastax.com/skip-user-creation";

    /** The keys that describe only the old datacenter: its location, its state and its individual nodes. */
    private static final List<String> NOT_INHERITED_KEYS = List.of(
            "metadata", "k8sContext", "datacenterName", "size", "stopped", "racks", "perNodeConfigMapRef", "rebuild");

    /** Builds the entry for {@code spec.cassandra.datacenters}. */
    Map<String, Object> buildSpec(KubernetesAccess location) {
        DatacenterPlacement placement = location.placementOf(planned.name());
        Map<String, Object> datacenter =
                new LinkedHashMap<>(replaced.datacenterSpec().tree());
        NOT_INHERITED_KEYS.forEach(datacenter::remove);
        String name = placement.resource().orElseGet(() -> toResourceName(planned.name()));
        Map<String, Object> metadata = new LinkedHashMap<>(
                replaced.datacenterSpec().childAt("metadata").tree());
        metadata.remove("namespace");
        placement.namespace().ifPresent(namespace -> metadata.put("namespace", namespace));
        metadata.put("name", name);
        datacenter.put("metadata", metadata);
        if (!name.equals(planned.name())) {
            datacenter.put("datacenterName", planned.name());
        }
        placement
                .k8sContext()
                .or(replaced::context)
                .filter(context -> !context.equals(DatacenterPlacement.LOCAL)
                        || location.contexts().containsKey(context))
                .ifPresent(context -> datacenter.put("k8sContext", context));
        datacenter.put("size", planned.nodeCount());
        datacenter.put("racks", buildRacks());
        if (placement.storageClass().isPresent() || placement.storage().isPresent()) {
            datacenter.put("storageConfig", buildStorage(placement));
        }
        return withUserCreation(new Resource(datacenter));
    }

    private Map<String, Object> buildStorage(DatacenterPlacement placement) {
        Map<String, Object> claim = new LinkedHashMap<>();
        placement.storageClass().ifPresent(name -> claim.put("storageClassName", name));
        placement.storage().ifPresent(size -> claim.put("resources", Map.of("requests", Map.of("storage", size))));
        // k8ssandra-operator merges the datacenter's storageConfig over the cluster-wide one.
        return MergePatch.apply(
                replaced.datacenterSpec().childAt("storageConfig").tree(),
                Map.of("cassandraDataVolumeClaimSpec", claim));
    }

    /**
     * Returns the datacenter's entry without the {@code skip-user-creation} annotation. That annotation stops
     * cass-operator from setting the passwords of the superuser, Reaper and Medusa. k8ssandra-operator adds it by
     * itself while the cluster has external datacenters, so the manifest does not need it.
     */
    public static Map<String, Object> withUserCreation(Resource datacenter) {
        Map<String, Object> annotations = new LinkedHashMap<>(
                datacenter.childAt("metadata", "annotations").tree());
        if (annotations.remove(SKIP_USERS_ANNOTATION) == null) {
            return datacenter.tree();
        }
        Object change = annotations.isEmpty() ? null : Collections.singletonMap(SKIP_USERS_ANNOTATION, null);
        return MergePatch.apply(datacenter.tree(), Map.of("metadata", Collections.singletonMap("annotations", change)));
    }

    /** Returns the datacenter's entry with the annotation that {@link #withUserCreation} removes. */
    static Map<String, Object> withoutUserCreation(Resource datacenter) {
        return MergePatch.apply(
                datacenter.tree(), Map.of("metadata", Map.of("annotations", Map.of(SKIP_USERS_ANNOTATION, "true"))));
    }

    /** A rack with the name of an old rack keeps that rack's settings. Any other has only those of the template. */
    private List<Map<String, Object>> buildRacks() {
        Resource source =
                replaced.datacenterSpec().hasValueAt("racks") ? replaced.datacenterSpec() : replaced.clusterSpec();
        return planned.racks().stream()
                .map(name -> source.listAt("racks").stream()
                        .map(Rack::new)
                        .filter(old -> old.name().equals(name))
                        .findFirst()
                        .map(old -> old.spec().tree())
                        .orElse(Map.of("name", name)))
                .toList();
    }

    /**
     * Converts a Cassandra datacenter name into a valid resource name, which cannot contain capitals or underscores.
     */
    public static String toResourceName(String datacenter) {
        String sanitized = datacenter
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9_.-]", "")
                .replaceAll("[_.-]+", "-")
                .replaceAll("^-|-$", "");
        return sanitized.matches("[a-z].*") ? sanitized : "dc-" + sanitized;
    }
}
