package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.foreign.RackSpread;
import io.convoy.inventory.foreign.Tags;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.Gathering;
import java.util.List;

/**
 * Reads Amazon MSK clusters from the output of {@code aws kafka describe-cluster}, {@code describe-cluster-v2} and
 * {@code list-clusters}, and from Terraform state.
 */
final class MskClusters implements DocumentTool {

    @Override
    public ImportFormat format() {
        return ImportFormat.MSK;
    }

    @Override
    public boolean knows(Part document) {
        return document.has("ClusterInfo", "ClusterInfoList") || isOne(document);
    }

    /** Returns whether the document is a cluster without the response's wrapper, as {@code --query} produces. */
    private static boolean isOne(Part document) {
        return document.has("ClusterArn") && document.has("ClusterName");
    }

    @Override
    public void read(Part document, Gathering gathering) {
        List<Part> clusters = isOne(document)
                ? List.of(document)
                : document.at("ClusterInfo", "ClusterInfoList").all();
        clusters.forEach(cluster -> describe(cluster, gathering));
    }

    private static void describe(Part cluster, Gathering gathering) {
        Part own = cluster.has("Provisioned") ? cluster.at("Provisioned") : cluster;
        if (cluster.at("State").text().equals("DELETING")) {
            gathering
                    .problems()
                    .notes()
                    .left(cluster.place(), "'" + cluster.at("ClusterName").text() + "' is being deleted");
            return;
        }
        if (cluster.at("ClusterType").text().equals("SERVERLESS")) {
            gathering
                    .problems()
                    .notes()
                    .left(
                            cluster.place(),
                            "'" + cluster.at("ClusterName").text() + "' is serverless: it has no brokers to move");
            return;
        }
        Part brokers = own.at("BrokerNodeGroupInfo");
        new Msk(
                        cluster.at("ClusterName"),
                        own.in("CurrentBrokerSoftwareInfo", "KafkaVersion"),
                        own.at("NumberOfBrokerNodes").number(),
                        brokers.has("ZoneIds") ? brokers.at("ZoneIds") : brokers.at("ClientSubnets"),
                        brokers.at("InstanceType"),
                        cluster.at("ClusterArn"),
                        own.at("ZookeeperConnectString"),
                        Tags.of(cluster.at("Tags")))
                .addTo(gathering);
    }

    /** Reads a cluster from the attributes of Terraform's {@code aws_msk_cluster} resource. */
    static void terraform(Part attributes, Gathering gathering) {
        Part brokers = attributes.at("broker_node_group_info").all().stream()
                .findFirst()
                .orElse(attributes.at("broker_node_group_info"));
        new Msk(
                        attributes.at("cluster_name"),
                        attributes.at("kafka_version"),
                        attributes.at("number_of_broker_nodes").number(),
                        brokers.at("client_subnets"),
                        brokers.at("instance_type"),
                        attributes.at("arn"),
                        attributes.at("zookeeper_connect_string"),
                        Tags.of(attributes.at("tags"), attributes.at("tags_all")))
                .addTo(gathering);
    }

    private record Msk(
            Part name, Part version, int brokers, Part zones, Part nodeSize, Part arn, Part zookeeper, Tags tags) {

        private void addTo(Gathering gathering) {
            String[] resource = arn.text().split(":", 5);
            String region = resource.length > 3 ? resource[3] : "";
            List<String> racks = zones.texts();
            new RackSpread(brokers, racks.isEmpty() ? List.of("unknown") : racks)
                    .addTo(gathering, name.place(), row -> {
                        row.with(Column.CLUSTER, name.text())
                                .with(Column.KIND, "kafka")
                                .with(Column.VERSION, version.place(), version.text())
                                .with(Column.PROVIDER, "aws")
                                .with(Column.REGION, region)
                                .with(Column.NODE_SIZE, nodeSize.place(), nodeSize.text())
                                .with(Column.ZOOKEEPER, zookeeper.place(), zookeeper.text())
                                .with(Column.METADATA, version.text().contains("kraft") ? "kraft" : "");
                        tags.copyTo(row);
                    });
        }
    }
}
