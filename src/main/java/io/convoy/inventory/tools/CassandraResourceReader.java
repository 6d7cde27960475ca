package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.foreign.NodeDistribution;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactCollector;
import java.util.List;

/**
 * Reads {@code K8ssandraCluster} and {@code CassandraDatacenter}, the custom resources of the Kubernetes operators for
 * Cassandra.
 */
final class CassandraResourceReader implements DocumentFormatReader {

    private static final String ZONE_LABEL = "topology.kubernetes.io/zone";

    @Override
    public ImportFormat format() {
        return ImportFormat.K8SSANDRA;
    }

    @Override
    public boolean canRead(DocumentNode document) {
        return List.of("K8ssandraCluster", "CassandraDatacenter")
                .contains(document.get("kind").text());
    }

    @Override
    public void read(DocumentNode document, FactCollector collector) {
        DocumentNode spec = document.get("spec");
        String resourceName = document.getPath("metadata", "name").text();
        if (document.get("kind").text().equals("CassandraDatacenter")) {
            readDatacenter(spec.get("clusterName").text(), resourceName, spec, spec, collector);
            return;
        }
        DocumentNode cassandra = spec.get("cassandra");
        String clusterName = cassandra.get("clusterName").text();
        for (DocumentNode datacenter : cassandra.get("datacenters").elements()) {
            String name = datacenter.getPath("metadata", "name").text();
            readDatacenter(clusterName.isEmpty() ? resourceName : clusterName, name, datacenter, cassandra, collector);
        }
    }

    private static void readDatacenter(
            String cluster,
            String name,
            DocumentNode datacenter,
            DocumentNode clusterDefaults,
            FactCollector collector) {
        String nameOverride = datacenter.get("datacenterName").text();
        DocumentNode version = datacenter.has("serverVersion")
                ? datacenter.get("serverVersion")
                : clusterDefaults.get("serverVersion");
        List<DocumentNode> racks = (datacenter.has("racks") ? datacenter : clusterDefaults)
                .get("racks")
                .elements();
        List<String> rackNames =
                racks.stream().map(rack -> rack.get("name").text()).toList();
        List<String> zones = racks.stream()
                .map(rack -> rack.getPath("nodeAffinityLabels", ZONE_LABEL).text())
                .filter(zone -> !zone.isEmpty())
                .toList();
        // If no racks are defined, cass-operator creates one named "default".
        new NodeDistribution(datacenter.get("size").intValue(), rackNames.isEmpty() ? List.of("default") : rackNames)
                .addRows(collector, datacenter.location(), row -> {
                    row.with(Column.CLUSTER, cluster)
                            .with(Column.KIND, "cassandra")
                            .with(Column.VERSION, version.location(), version.text())
                            .with(Column.DATACENTER, nameOverride.isEmpty() ? name : nameOverride);
                    zones.stream().findFirst().ifPresent(zone -> Regions.inferProviderAndRegion(zone, row));
                });
    }
}
