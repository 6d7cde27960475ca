package io.convoy.inventory.tools;

import io.convoy.inventory.file.Place;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.foreign.RackSpread;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One datacenter of an Instaclustr cluster, in any of Instaclustr's formats.
 *
 * @param spec the datacenter's definition
 * @param status the part of the document that lists the running nodes; the same as {@code spec} if there is no separate
 *     one
 * @param cluster the enclosing cluster; the first API version and the first Terraform resources describe the only
 *     datacenter directly in it
 */
record InstaclustrDatacenter(Part written, Part running, Part cluster) {

    private static final String[] SIZE = {"nodeSize", "node_size", "size"};
    private static final String[] COPIES = {
        "replicationFactor",
        "replication_factor",
        "racksNumber",
        "defaultReplicationFactor",
        "default_replication_factor"
    };
    private static final String[] ADDRESS = {"privateAddress", "private_address"};

    void addTo(Gathering gathering, Consumer<FactRow> ofCluster) {
        Consumer<FactRow> common = row -> {
            ofCluster.accept(row);
            describe(row);
        };
        List<Part> nodes = running.at("nodes").all().stream()
                .filter(node -> node.has(ADDRESS))
                .toList();
        for (Part node : nodes) {
            FactRow row = FactRow.ofTool(node.place())
                    .with(Column.ADDRESS, node.at(ADDRESS).text())
                    .with(Column.RACK, node.at("rack").text())
                    .with(Column.NODE_SIZE, node.at(SIZE).text());
            common.accept(row);
            gathering.add(row);
        }
        if (nodes.isEmpty()) {
            spread(gathering, common);
        }
    }

    private void describe(FactRow row) {
        Part provider = written.at("cloudProvider", "cloud_provider", "provider", "cluster_provider");
        String name =
                written.equals(cluster) ? "" : written.at("name", "cdcName").text();
        // The older formats name a datacenter after its region, or give the region in place of the datacenter.
        String region = written.at("region", "data_centre").text();
        row.with(
                        Column.PROVIDER,
                        Regions.provider(provider.text() + provider.at("name").text()))
                .with(Column.REGION, Regions.region(region.isEmpty() ? name : region))
                .with(Column.DATACENTER, name.replace(' ', '_'))
                .with(Column.NODE_SIZE, written.at(SIZE).text());
    }

    private void spread(Gathering gathering, Consumer<FactRow> common) {
        Part allocation = written.at("rack_allocation");
        int racks = written.has("rack_allocation")
                ? allocation.at("number_of_racks").number()
                : Stream.of(written, cluster)
                        .mapToInt(part -> part.at(COPIES).number())
                        .filter(copies -> copies > 0)
                        .findFirst()
                        .orElse(1);
        int nodes = written.has("rack_allocation")
                ? racks * allocation.at("nodes_per_rack").number()
                : written.at("numberOfNodes", "number_of_nodes", "nodesNumber", "nodeCount")
                        .number();
        Place place = written.place();
        RackSpread.over(nodes, racks).addTo(gathering, place, common);
        gathering
                .problems()
                .notes()
                .guessed(place, "the nodes are spread over as many racks as there are copies of the data");
    }
}
