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
public record NewDatacenter(K8ssandraDatacenter replaced, Datacenter planned) {

    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String SKIP_USERS = "cassandra.datastax.com/skip-user-creation";

    /** The keys that describe only the old datacenter: its location, its state and its individual nodes. */
    private static final List<String> OF_THE_OLD =
            List.of("metadata", "k8sContext", "datacenterName", "size", "stopped", "racks", "perNodeConfigMapRef");

    /** Builds the entry for {@code spec.cassandra.datacenters}. */
    Map<String, Object> tree() {
        Map<String, Object> datacenter = new LinkedHashMap<>(replaced.own().tree());
        OF_THE_OLD.forEach(datacenter::remove);
        String name = resourceName(planned.name());
        // Both sides share one table of roles, so the metadata makes the operator skip the creation of users.
        datacenter.put("metadata", metadata(name));
        if (!name.equals(planned.name())) {
            datacenter.put("datacenterName", planned.name());
        }
        datacenter.put("size", planned.nodeCount());
        datacenter.put("racks", racks());
        return datacenter;
    }

    private Map<String, Object> metadata(String name) {
        Map<String, Object> metadata =
                new LinkedHashMap<>(replaced.own().at("metadata").tree());
        metadata.remove("namespace");
        metadata.put("name", name);
        Map<String, Object> annotations =
                new LinkedHashMap<>(replaced.own().at("metadata", "annotations").tree());
        annotations.put(SKIP_USERS, "true");
        metadata.put("annotations", annotations);
        return metadata;
    }

    /**
     * Builds the racks. A rack with the name of an old rack keeps that rack's settings. Another rack is pinned to the
     * zone of its own name, if all old racks were named after their zones.
     */
    private List<Map<String, Object>> racks() {
        Map<String, Resource> before = new LinkedHashMap<>();
        Resource source = replaced.own().has("racks") ? replaced.own() : replaced.common();
        source.list("racks").forEach(rack -> before.put(rack.text("name").orElse("default"), rack));
        boolean calledAfterZones = !before.isEmpty()
                && before.entrySet().stream()
                        .allMatch(rack ->
                                rack.getValue().text("nodeAffinityLabels", ZONE).equals(Optional.of(rack.getKey())));
        List<Map<String, Object>> racks = new ArrayList<>();
        for (String rack : planned.racks()) {
            Map<String, Object> written = new LinkedHashMap<>();
            written.put("name", rack);
            if (before.containsKey(rack)) {
                written.putAll(before.get(rack).tree());
            } else if (calledAfterZones) {
                written.put("nodeAffinityLabels", Map.of(ZONE, rack));
            }
            racks.add(written);
        }
        return racks;
    }

    /**
     * Converts a Cassandra datacenter name into a valid resource name, which cannot contain capitals or underscores.
     */
    public static String resourceName(String datacenter) {
        String cleaned = K8ssandraCluster.cleaned(datacenter.replace('_', '-').replace('.', '-'));
        return cleaned.matches("[a-z].*") ? cleaned : "dc-" + cleaned;
    }
}
