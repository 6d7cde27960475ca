package io.convoy.inventory.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.base.ByteSize;
import io.convoy.base.Refusal;
import io.convoy.inventory.binding.InventoryReader;
import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Node;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Controllers that are no brokers stand beside the racks, or the nodes, of their datacenter. */
class ControllersTest {

    private static final String CLUSTER = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: acme
            clusters:
              - name: clicks
                kind: %s
                version: 4.3.1
                datacenters:
                  - name: use1
                    provider: aws
                    region: us-east-1
                    racks: [{name: a, nodes: 2}]
                    controllers: [{name: a, nodes: 1}, {name: b, nodes: 2}]
            """;

    @Test
    void theyAreNoBrokersAndHaveNamesOfTheirOwn() {
        Cluster cluster = read("kafka");
        Datacenter datacenter = cluster.datacenters().get(0);

        assertThat(datacenter.nodeCount()).isEqualTo(2);
        assertThat(datacenter.controllerNodes(cluster.name()))
                .extracting(Node::name)
                .containsExactly(
                        "clicks-use1-controllers-a-1", "clicks-use1-controllers-b-1", "clicks-use1-controllers-b-2");
        assertThat(ClusterDocument.of(cluster).toCluster()).isEqualTo(cluster);
    }

    @Test
    void cassandraHasNone() {
        assertThatThrownBy(() -> read("cassandra"))
                .isInstanceOfSatisfying(Refusal.class, refusal -> assertThat(refusal.problems())
                        .singleElement()
                        .asString()
                        .contains("Datacenter 'use1' has 'controllers', which are for Kafka clusters: remove them"));
    }

    private static Cluster read(String kind) {
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readFleet(CLUSTER.formatted(kind).getBytes(StandardCharsets.UTF_8), ImportFormat.YAML, "acme")
                .clusters()
                .get(0);
    }
}
