package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.foreign.RackSpread;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.Gathering;
import java.util.List;

/**
 * Reads {@code K8ssandraCluster} and {@code CassandraDatacenter}, the custom resources of the Kubernetes operators for
 * Cassandra.
 */
final class CassandraResources implements DocumentTool {

    private static final String ZONE = "topology.kubernetes.io/zone";

    @Override
    public ImportFormat format() {
        return ImportFormat.K8SSANDRA;
    }

    @Override
    public boolean knows(Part document) {
        return List.of("K8ssandraCluster", "CassandraDatacenter")
                .contains(document.at("kind").text());
    }

    @Override
    public void read(Part document, Gathering gathering) {
        Part spec = document.at("spec");
        String own = document.in("metadata", "name").text();
        if (document.at("kind").text().equals("CassandraDatacenter")) {
            datacenter(spec.at("clusterName").text(), own, spec, spec, gathering);
            return;
        }
        Part cassandra = spec.at("cassandra");
        String named = cassandra.at("clusterName").text();
        for (Part datacenter : cassandra.at("datacenters").all()) {
            String name = datacenter.in("metadata", "name").text();
            datacenter(named.isEmpty() ? own : named, name, datacenter, cassandra, gathering);
        }
    }

    private static void datacenter(String cluster, String name, Part datacenter, Part common, Gathering gathering) {
        String called = datacenter.at("datacenterName").text();
        Part version = datacenter.has("serverVersion") ? datacenter.at("serverVersion") : common.at("serverVersion");
        List<Part> racks =
                (datacenter.has("racks") ? datacenter : common).at("racks").all();
        List<String> names = racks.stream().map(rack -> rack.at("name").text()).toList();
        List<String> zones = racks.stream()
                .map(rack -> rack.in("nodeAffinityLabels", ZONE).text())
                .filter(zone -> !zone.isEmpty())
                .toList();
        // If no racks are defined, cass-operator creates one named "default".
        new RackSpread(datacenter.at("size").number(), names.isEmpty() ? List.of("default") : names)
                .addTo(gathering, datacenter.place(), row -> {
                    row.with(Column.CLUSTER, cluster)
                            .with(Column.KIND, "cassandra")
                            .with(Column.VERSION, version.place(), version.text())
                            .with(Column.DATACENTER, called.isEmpty() ? name : called);
                    zones.stream().findFirst().ifPresent(zone -> Regions.copyFrom(zone, row));
                });
    }
}
