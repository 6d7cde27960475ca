package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.EnvironmentWords;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;
import io.convoy.inventory.gathering.Kinds;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads Instaclustr clusters from API responses, from its Kubernetes operator's resources and from its Terraform
 * provider's state.
 */
final class InstaclustrClusters implements DocumentTool {

    private static final String[] DATACENTERS = {"dataCentres", "data_centres", "data_centre", "dataCenters"};
    private static final String[] NAME = {"name", "clusterName", "cluster_name"};
    private static final String[] VERSIONS = {"cassandraVersion", "kafkaVersion"};
    private static final String RESOURCES = "clusters.instaclustr.com/";

    @Override
    public ImportFormat format() {
        return ImportFormat.INSTACLUSTR;
    }

    @Override
    public boolean knows(Part document) {
        return document.at("apiVersion").text().startsWith(RESOURCES)
                || (document.has(NAME)
                        && (document.has(DATACENTERS) || (document.has("nodeCount") && document.has(VERSIONS))));
    }

    @Override
    public void read(Part document, Gathering gathering) {
        boolean isResource = document.at("apiVersion").text().startsWith(RESOURCES);
        Part cluster = isResource ? document.at("spec") : document;
        Part name = cluster.has(NAME) ? cluster.at(NAME) : document.in("metadata", "name");
        Part bundle = bundle(cluster);
        Optional<String> kind = kind(document, bundle);
        if (kind.isEmpty()) {
            gathering
                    .problems()
                    .notes()
                    .left(document.place(), "cluster '" + name.text() + "' is neither of Cassandra nor of Kafka");
            return;
        }
        Part own = cluster.at(kind.get() + "Version", kind.get() + "_version", "version", "bundleVersion");
        Part version = own.text().isEmpty() ? bundle.at("version") : own;
        String tier = cluster.at("slaTier", "sla_tier", "sla").text();
        String environment = EnvironmentWords.of(tier).orElse("");
        Consumer<FactRow> common = row -> {
            row.with(Column.CLUSTER, name.place(), name.text());
            row.with(Column.KIND, kind.get());
            row.with(Column.VERSION, version.place(), version.text());
            gathering.guess(row, Column.ENVIRONMENT, environment, "inferred from the SLA tier");
        };
        List<Part> datacenters = datacenters(cluster);
        for (Part datacenter : datacenters.isEmpty() ? List.of(cluster) : datacenters) {
            new InstaclustrDatacenter(datacenter, running(document, datacenter), cluster).addTo(gathering, common);
        }
    }

    private static List<Part> datacenters(Part cluster) {
        return Stream.of(DATACENTERS)
                .map(key -> cluster.at(key).all())
                .filter(list -> !list.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /**
     * Returns the datacenter's entry under {@code status}, where the Kubernetes operator lists the running nodes; the
     * datacenter itself if there is none.
     */
    private static Part running(Part document, Part datacenter) {
        return datacenters(document.at("status")).stream()
                .filter(one ->
                        one.at("name").text().equals(datacenter.at("name").text()))
                .findFirst()
                .orElse(datacenter);
    }

    /**
     * Returns the first bundle, which names the cluster's software in the older formats. Further bundles are add-ons.
     */
    private static Part bundle(Part cluster) {
        return cluster.at("bundle", "bundles").all().stream().findFirst().orElseGet(() -> cluster.at("bundle"));
    }

    private static Optional<String> kind(Part document, Part bundle) {
        return Stream.of(document.at("kind"), document.at("bundleType"), bundle.at("bundle"))
                .flatMap(part -> Kinds.in(part.text()).stream())
                .findFirst()
                .or(() -> Stream.of("cassandra", "kafka")
                        .filter(kind -> !document.at(kind + "Version", kind + "_version")
                                .text()
                                .isEmpty())
                        .findFirst());
    }
}
