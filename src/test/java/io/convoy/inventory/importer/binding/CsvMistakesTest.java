package io.convoy.inventory.importer.binding;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.importer.syntax.SourceReport;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.Ownership;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CsvMistakesTest {

    private static final String RIGHT = """
            cluster,kind,version,tier,datacenter,provider,region,rack,nodes,node_size,data_size,customer
            orders,cassandra,4.1.10,gold,dc1,aws,us-east-1,a,3,r6g.xlarge,12TiB,acme
            orders,,,,dc1,,,b,3,r6g.xlarge,,
            clicks,kafka,3.9.2,,dc1,gcp,us-east1,a,3,n2-standard-8,,
            """;

    @Test
    void theFileWithoutMistakesIsRead() {
        Fleet fleet = TestFiles.parseFleet(RIGHT, ImportFormat.CSV);

        assertThat(fleet.name()).isEqualTo("default");
        assertThat(fleet.clusters()).hasSize(2);
        assertThat(fleet.clusters().get(0).nodeCount()).isEqualTo(6);
        assertThat(fleet.clusters().get(0).labels()).isEqualTo(Map.of("customer", "acme"));
        assertThat(fleet.clusters().get(1).tier()).isEqualTo(Ownership.DEFAULT_TIER);
    }

    @Test
    void semicolonsByteOrderMarkCarriageReturnsAndCapitalsMakeNoDifference() {
        String spreadsheet = "\uFEFF"
                + RIGHT.replace(',', ';')
                        .replace("\n", "\r\n")
                        .replace("node_size", "Node Size")
                        .replace("cluster;kind", "CLUSTER;Kind");

        assertThat(TestFiles.parseFleet(spreadsheet, ImportFormat.CSV))
                .isEqualTo(TestFiles.parseFleet(RIGHT, ImportFormat.CSV));
    }

    @Test
    void theOrderOfTheColumnsMakesNoDifference() {
        StringBuilder turned = new StringBuilder();
        RIGHT.lines().forEach(line -> {
            String[] cells = line.split(",", -1);
            for (int i = cells.length - 1; i >= 0; i--) {
                turned.append(cells[i]).append(i == 0 ? "\n" : ",");
            }
        });

        assertThat(TestFiles.parseFleet(turned.toString(), ImportFormat.CSV))
                .isEqualTo(TestFiles.parseFleet(RIGHT, ImportFormat.CSV));
    }

    @Test
    void quotedCellsHoldSeparatorsQuotesAndLineBreaks() {
        String quoted = RIGHT.replace(",acme", ",\"acme, \"\"the\nfirst\"\"\"");

        assertThat(TestFiles.parseFleet(quoted, ImportFormat.CSV)
                        .clusters()
                        .get(0)
                        .labels())
                .containsEntry("customer", "acme, \"the\nfirst\"");
    }

    @Test
    void linesAreCountedThroughQuotedLineBreaks() {
        String wrong = RIGHT.replace(",acme", ",\"acme\nfirst\"").replace("kafka", "kafkaesque");

        assertThat(TestFiles.listProblems(wrong, ImportFormat.CSV))
                .containsExactly("5:2 /2/kind 'kafkaesque' is not a kind of cluster: write one of cassandra, kafka");
    }

    @Test
    void rowsThatContradictEachOtherAreNamed() {
        expect(
                "orders,,,,dc1",
                "orders,kafka,4.1,,dc1",
                "3:2 /1/kind Cluster 'orders' has kind 'cassandra' in line 2 and 'kafka' here: write the same in all its"
                        + " rows",
                "3:3 /1/version Cluster 'orders' has version '4.1.10' in line 2 and '4.1' here: write the same in all its"
                        + " rows");
    }

    @Test
    void aDatacenterInTwoPlacesIsNamed() {
        expect(
                ",dc1,,,b",
                ",dc1,gcp,,b",
                "3:6 /1/provider Datacenter 'dc1' of Cluster 'orders' has provider 'aws' in line 2 and 'gcp' here: write"
                        + " the same in all its rows");
    }

    @Test
    void aMissingCellIsNamedByItsColumn() {
        expectSkipped(",a,3,n2-standard-8", ",a,,n2-standard-8", "nodes is missing");
        expectSkipped("clicks,kafka", "clicks,", "kind is missing");
        expectSkipped("clicks,kafka", ",kafka", "cluster is missing");
        expectSkipped("gcp,us-east1", "gcp,", "region is missing");
        expectSkipped("us-east1,a,3", "us-east1,a,three", "nodes is 'three'");
    }

    @Test
    void aWrongCellIsNamedByLineAndColumn() {
        expect(
                "us-east1,a,3",
                "us-east1,a,0",
                "4:9 /2/nodes 0 is not a valid number of nodes: write a number from 1 to 10000, or leave the entry out");
    }

    @Test
    void duplicateRowsOfOneRackAreRefusedWithAdviceToAddThemUp() {
        expect(
                ",b,3",
                ",a,3",
                "3:1 /1 This rack is already listed with the same node size: add up its nodes in one entry");
    }

    @Test
    void aMisspeltRequiredColumnIsGuessed() {
        assertThat(readReport("kind,version", "kind,verison").guessed())
                .anyMatch(note -> note.contains("'verison' was read as version"));
    }

    @Test
    void aMisspeltColumnIsNotTreatedAsALabel() {
        String table = """
                cluster,kind,version,datacenter,provider,region,rack,nodes,Data-Size (TB),Env,Teir,Owner,label:stage
                c1,cassandra,4.1.10,fra1,aws,eu-central-1,a,3,2,staging,gold,bob,x
                """;

        Cluster guessed =
                TestFiles.parseFleet(table, ImportFormat.CSV).clusters().get(0);
        assertThat(guessed.tier()).isEqualTo("gold");
        assertThat(guessed.labels()).containsOnlyKeys("stage");
        String meant = table.replace("Data-", "label:Data-")
                .replace("Env", "environment")
                .replace("Teir", "tier")
                .replace("Owner", "team");
        assertThat(TestFiles.parseFleet(meant, ImportFormat.CSV)
                        .clusters()
                        .get(0)
                        .labels())
                .isEqualTo(Map.of("Data-Size (TB)", "2", "stage", "x"));
    }

    @Test
    void aRowForEachHostNamesTheNodes() {
        Cluster cluster = TestFiles.parseFleet("""
                        host,cluster,kind,version,datacenter,provider,region,rack,ip,instance_type,nodes,serial
                        cass-1,orders,cassandra,4.1.10,fra1,aws,eu-central-1,a,10.2.0.1,r6g.xlarge,1,4711
                        cass-2,orders,cassandra,4.1.10,fra1,aws,eu-central-1,b,10.2.0.2,r6g.xlarge,1,4712
                        """, ImportFormat.CSV).clusters().get(0);

        assertThat(cluster.datacenters().get(0).nodes(cluster.name()))
                .extracting(Node::toString)
                .containsExactly(
                        "Node[name=cass-1, address=Optional[10.2.0.1], rack=a, nodeSize=Optional[r6g.xlarge]]",
                        "Node[name=cass-2, address=Optional[10.2.0.2], rack=b, nodeSize=Optional[r6g.xlarge]]");
        assertThat(cluster.labels()).isEmpty();
    }

    @Test
    void aTableWithDecimalCommasIsReadWithoutItsTotalRow() {
        String table = """
                Cluster;Kind;Version;Datacenter;Provider;Region;Rack;Nodes;Data Size
                orders;cassandra;4.1.10;fra1;aws;eu-central-1;a;3;1,5TiB
                Summe;;;;;;;3;1,5TiB
                """;

        InventoryReader.ReadResult reading = new InventoryReader(ByteSize.parse("1MiB"))
                .readWithReport(table.getBytes(java.nio.charset.StandardCharsets.UTF_8), ImportFormat.CSV, "eu");

        assertThat(reading.fleet().clusters()).hasSize(1);
        assertThat(reading.fleet().clusters().get(0).dataSize()).contains(ByteSize.parse("1.5TiB"));
        assertThat(reading.report().ignored()).containsExactly("line 3: this row is a total");
    }

    @Test
    void aColumnThatComesTwiceIsNamed() {
        expect("customer", "Node-Size", "1:12  Column 'Node-Size' comes twice: keep one of them");
    }

    @Test
    void aRowWithTooManyCellsIsNamed() {
        expect(
                "12TiB,acme",
                "12TiB,acme, inc",
                "2:1 /0 This row has 13 cells and the header 12: put a cell that holds the separator in double quotes");
    }

    @Test
    void aCellUnderNoHeaderIsNotLost() {
        expect(",customer", ",", "2:12 /0/ This cell stands in a column without a header: give it one");
    }

    @Test
    void aQuoteThatIsNotClosedSwallowsNoRows() {
        expect(
                "12TiB,acme",
                "12TiB,\"acme",
                "2:12  This cell begins with a double quote that is never closed: close it");
    }

    @Test
    void textAfterAClosingQuoteIsRefused() {
        expect("kafka", "\"kaf\"ka", "4:1  This is not CSV: Unexpected character after closing quote: k");
    }

    @Test
    void aHeaderAloneDescribesNoCluster() {
        assertThat(TestFiles.listProblems(RIGHT.lines().findFirst().orElseThrow(), ImportFormat.CSV))
                .containsExactly("1:1  There is a header and no row: no cluster is described");
    }

    private static void expect(String right, String wrong, String... problems) {
        assertThat(RIGHT).contains(right);
        assertThat(TestFiles.listProblems(RIGHT.replace(right, wrong), ImportFormat.CSV))
                .containsExactly(problems);
    }

    private static void expectSkipped(String right, String wrong, String reason) {
        assertThat(readReport(right, wrong).ignored())
                .singleElement()
                .asString()
                .startsWith("line 4:")
                .contains(reason);
    }

    private static SourceReport readReport(String right, String wrong) {
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readWithReport(RIGHT.replace(right, wrong).getBytes(StandardCharsets.UTF_8), ImportFormat.CSV, "eu")
                .report();
    }
}
