package io.convoy.kubernetes.model;

import io.convoy.inventory.model.Datacenter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds one datacenter of the new K8ssandraCluster, with the options of the datacenter that it replaces and with its
 * own racks.
 *
 * @param replaced the old datacenter
 * @param planned the new datacenter as the inventory describes it
 */
public record DatacenterSpecBuilder(K8ssandraDatacenter replaced, Datacenter planned) {

    private static final String ZONE_LABEL = "topology.kubernetes.io/zone";
    private static final String SKIP_USERS_ANNOTATION = "cassandra.datastax.com/skip-user-creation";

    /** The keys that describe only the old datacenter: its location, its state and its individual nodes. */
    private static final List<String> NOT_INHERITED_KEYS =
            List.of("metadata", "k8sContext", "datacenterName", "size", "stopped", "racks", "perNodeConfigMapRef");

    /** Builds the entry for {@code spec.cassandra.datacenters}. */
    Map<String, Object> buildSpec() {
        Map<String, Object> datacenter =
                new LinkedHashMap<>(replaced.datacenterSpec().tree());
        NOT_INHERITED_KEYS.forEach(datacenter::remove);
        String name = toResourceName(planned.name());
        // The new datacenter joins a cluster whose roles already exist, so buildMetadata adds the annotation that makes
        // cass-operator skip the creation of users.
        datacenter.put("metadata", buildMetadata(name));
        if (!name.equals(planned.name())) {
            datacenter.put("datacenterName", planned.name());
        }
        datacenter.put("size", planned.nodeCount());
        datacenter.put("racks", buildRacks());
        return datacenter;
    }

    private Map<String, Object> buildMetadata(String name) {
        Map<String, Object> metadata = new LinkedHashMap<>(
                replaced.datacenterSpec().childAt("metadata").tree());
        metadata.remove("namespace");
        metadata.put("name", name);
        Map<String, Object> annotations = new LinkedHashMap<>(
                replaced.datacenterSpec().childAt("metadata", "annotations").tree());
        annotations.put(SKIP_USERS_ANNOTATION, "true");
        metadata.put("annotations", annotations);
        return metadata;
    }

    /**
     * Builds the new datacenter's racks. A rack with the name of an old rack keeps that rack's settings. Any other rack
     * is pinned to the availability zone that has the rack's name, provided that every old rack was named after its
     * zone.
     */
    private List<Map<String, Object>> buildRacks() {
        Map<String, Resource> oldRacks = new LinkedHashMap<>();
        Resource source =
                replaced.datacenterSpec().hasValueAt("racks") ? replaced.datacenterSpec() : replaced.clusterSpec();
        source.listAt("racks").forEach(rack -> oldRacks.put(rack.textAt("name").orElse("default"), rack));
        boolean areNamedAfterZones = !oldRacks.isEmpty()
                && oldRacks.entrySet().stream().allMatch(rack -> rack.getValue()
                        .textAt("nodeAffinityLabels", ZONE_LABEL)
                        .equals(Optional.of(rack.getKey())));
        List<Map<String, Object>> racks = new ArrayList<>();
        for (String rack : planned.racks()) {
            Map<String, Object> rackSpec = new LinkedHashMap<>();
            rackSpec.put("name", rack);
            if (oldRacks.containsKey(rack)) {
                rackSpec.putAll(oldRacks.get(rack).tree());
            } else if (areNamedAfterZones) {
                rackSpec.put("nodeAffinityLabels", Map.of(ZONE_LABEL, rack));
            }
            racks.add(rackSpec);
        }
        return racks;
    }

    /**
     * Converts a Cassandra datacenter name into a valid resource name, which cannot contain capitals or underscores.
     */
    public static String toResourceName(String datacenter) {
        String sanitized =
                K8ssandraCluster.toResourceName(datacenter.replace('_', '-').replace('.', '-'));
        return sanitized.matches("[a-z].*") ? sanitized : "dc-" + sanitized;
    }
}
