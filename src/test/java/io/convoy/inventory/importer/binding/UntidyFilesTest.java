package io.convoy.inventory.importer.binding;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Fleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UntidyFilesTest {

    private static final String HEADER = "cluster,kind,version,provider,region,nodes";

    private static InventoryReader.ReadResult read(String text, ImportFormat format) {
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readWithReport(text.getBytes(StandardCharsets.UTF_8), format, "shop");
    }

    @ParameterizedTest
    @CsvSource({
        "kafka,kafka_1,kafka_2,kafka",
        "cassandra,cassandra-node-1,cassandra-node-2,cassandra",
        "kafka,kafka_logs,kafka_orders,kafka-logs kafka-orders",
        "kafka,kafka_cluster1,kafka_cluster2,kafka-cluster1 kafka-cluster2"
    })
    void numberedGroupsOfOneHostAreNodesOfTheirParent(String kind, String first, String second, String clusters) {
        Fleet fleet = read(
                        "[%2$s]\na.invalid\n[%3$s]\nb.invalid\n[%1$s:children]\n%2$s\n%3$s\n[%1$s:vars]\n%1$s_version=4.1.0\n"
                                .formatted(kind, first, second),
                        ImportFormat.ANSIBLE)
                .fleet();

        assertThat(fleet.clusters())
                .extracting(cluster -> cluster.name().value())
                .containsExactly(clusters.split(" ", -1));
        assertThat(fleet.clusters().stream().mapToInt(Cluster::nodeCount).sum()).isEqualTo(2);
    }

    @Test
    void otherSoftwareIsSkippedButAMisspelledKindIsRefused() {
        String table = HEADER + "\nbus,kafka,3.9.2,aws,r,2\njobs,airflow,2.9.1,aws,r,1\ncache,redis,7.2.4,aws,r,1\n";
        InventoryReader.ReadResult result = read(table, ImportFormat.CSV);

        assertThat(result.fleet().clusters()).extracting(Cluster::nodeCount).containsExactly(2);
        assertThat(result.report().ignored().toString()).contains("'airflow'", "'redis'");
        assertThat(TestFiles.listProblems(table.replace("airflow", "kakfa"), ImportFormat.CSV)
                        .toString())
                .contains("'kakfa'");
    }

    @ParameterizedTest
    @CsvSource({"Peak CPU (%),4.05E+01", "Peak CPU （％）,４０．５", "LABEL:peak-cpu,40.5%"})
    void aLoadIsReadAsSpreadsheetsWriteIt(String header, String cell) {
        assertThat(read(HEADER + "," + header + "\nbus,kafka,3.9.2,aws,r,2," + cell, ImportFormat.CSV)
                        .fleet()
                        .clusters()
                        .get(0)
                        .labels())
                .containsEntry("peak-cpu", "40.5%");
    }

    @Test
    void aToolMayWriteACountWithAPoint() throws IOException {
        String state = Files.readString(Path.of("inventory/samples/terraform-state.json"));

        assertThat(read(state.replaceAll("\": ?\\d+(?=[,}])", "$0.0"), ImportFormat.TERRAFORM)
                        .fleet())
                .isEqualTo(read(state, ImportFormat.TERRAFORM).fleet());
    }

    @Test
    void theKindImpliesThePort() {
        List<Cluster> clusters = read(
                        HEADER
                                + ",contact points,zookeeper\nbus,kafka,3.9.2,aws,r,2,a.invalid b.invalid:1,z.invalid\ndb,cassandra,4.1.10,aws,r,1,c.invalid,",
                        ImportFormat.CSV)
                .fleet()
                .clusters();

        assertThat(clusters)
                .extracting(cluster ->
                        cluster.access().orElseThrow().contactPoints().toString())
                .containsExactly("[a.invalid:9092, b.invalid:1]", "[c.invalid:9042]");
        assertThat(clusters.get(0).findMetadata().orElseThrow().servers()).hasToString("[z.invalid:2181]");
    }

    @Test
    void aColumnOfSeedsIsProposedAsContactPoints() {
        assertThat(TestFiles.parseFleet(
                                HEADER.replace("cluster", "Service")
                                        + ",Seed Host\ndb,cassandra,4.1.10,aws,r,3,127.0.0.1",
                                ImportFormat.CSV)
                        .clusters()
                        .get(0)
                        .access()
                        .orElseThrow()
                        .contactPoints())
                .containsExactly(Endpoint.parse("127.0.0.1:9042"));
    }

    @Test
    void oneCauseInFortyRowsIsOneProblem() {
        String rows = IntStream.range(0, 40)
                .mapToObj(row -> "\nc" + row + ",kafka,3.9.2,aws,r,3,h" + row + ".invalid:port")
                .collect(Collectors.joining());

        assertThat(TestFiles.listProblems(HEADER + ",contact points" + rows, ImportFormat.CSV))
                .singleElement()
                .asString()
                .startsWith("2:")
                .contains("lines 3 with 'h1.invalid:port', 4", "19 more");
    }
}
