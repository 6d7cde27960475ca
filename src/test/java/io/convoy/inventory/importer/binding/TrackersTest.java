package io.convoy.inventory.importer.binding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.importer.binding.InventoryReader.ReadResult;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.UndiscoveredFact;
import io.convoy.web.api.ApiClusters;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads sheets as teams keep them: with open cells, units and columns of their own. */
class TrackersTest {

    private static final String HEADER = "Cluster,Kind,Version,Provider,Region,Nodes";

    @Test
    void aColumnThatIsOnlyALabelIsNamedWithItsValuesUnlessTheyMayBeSecret() {
        String table = load("tracker-status.csv");
        assertThat(read(table).report().understood())
                .contains("column 'Status' is only a label: 'Not started' (1), 'Do not migrate' (1), 'Migrated' (1)");
        assertThat(read(table.replace("Status", "Password")).report().understood())
                .contains("column 'Password' is only a label");
    }

    @Test
    void theSizesOfDatacentersAreAddedUnlessOneIsMissing() {
        String table = load("size-per-datacenter.csv");
        assertThat(listGigabytes(read(table))).containsExactly(25_800L);
        assertThat(listGigabytes(read(table.replace("13 TB", "TBD")))).isEmpty();
        assertThat(listGigabytes(read(table + "ledger,cassandra,4.1.10,aws,us-west-2,3,TBC\n")))
                .isEmpty();
    }

    @Test
    void aRepeatedSizeIsTheWholeClustersWithANote() {
        ReadResult result = read(load("size-per-datacenter-equal.csv"));
        assertThat(listGigabytes(result)).containsExactly(13_000L);
        assertThat(result.report().guessed()).anyMatch(note -> note.contains("whole cluster's"));
    }

    @Test
    void aUnitInOrBelowTheHeaderIsRead() {
        ReadResult result = read(load("size-unit-in-header.csv"));
        assertThat(listGigabytes(result)).containsExactly(1500L, 250L, 12_750L);
        assertThat(result.report().guessed()).anyMatch(note -> note.contains("'Data Size (TB)' was read as data_size"));
        assertThat(listGigabytes(read(HEADER + ",Data Size\n,,,,,-,TB\na,kafka,3.9.1,aws,r,3,2")))
                .containsExactly(2000L);
    }

    @Test
    void exponentsAndFullWidthCharactersAreRead() {
        ReadResult result =
                read(HEADER + ",Data Size （TB）\na,ｋａｆｋａ,3.9.1,aws,r,１２,1.275E+01\nb,kafka,3.9.1,aws,r,1.8E+01,２");
        assertThat(listGigabytes(result)).containsExactly(12_750L, 2000L);
        assertThat(result.fleet().clusters()).extracting(Cluster::nodeCount).containsExactly(12, 18);
    }

    @Test
    void theProposalTakesOnlyColumnsThatFit() {
        Cluster cluster =
                read("Application,Name,Kind,Version,Provider,Region,Nodes,Env,Disk type,Disk per node,Jump host\nshop,a,kafka,3.9.1,aws,r,3,staging,gp3,1 TB,j1")
                        .fleet()
                        .clusters()
                        .get(0);
        assertThat(cluster.name().value()).isEqualTo("a");
        assertThat(cluster.environment()).isEqualTo(Environment.STAGING);
        assertThat(cluster.labels()).containsOnlyKeys("Application", "Disk type", "Disk per node", "Jump host");
    }

    @Test
    void incompleteRowsAreListedWithTheirCells() {
        ReadResult result = read(load("tracker-unknown-cells.csv"));
        assertThat(result.fleet().clusters())
                .extracting(cluster -> cluster.name().value())
                .containsExactly("one");
        assertThat(String.join("\n", result.report().ignored()))
                .contains("line 3: cluster 'two': version is 'TBD'", "line 4: cluster 'three': nodes is 'n/a'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "TBD", "TBC", "N/A", "??", "#REF!", "unknown"})
    void noOpenCellRefusesTheSheet(String remark) {
        String row = "b,kafka,3.9.1,aws,r,3,dc1,a,staging,gold,1 TB,kraft,";
        for (String contactPoint : List.of("", "127.60.0.1")) {
            for (int column = 0; column < 13; column++) {
                String[] cells = (row + contactPoint).split(",", -1);
                cells[column] = remark;
                assertThat(TestFiles.listProblems(
                                HEADER + ",DC,Rack,Environment,Tier,Data size,Metadata,Contact points\na" + row + "\n"
                                        + String.join(",", cells),
                                ImportFormat.CSV))
                        .as(String.join(",", cells))
                        .isEmpty();
            }
        }
    }

    @Test
    void aClusterIsNeverImportedInPart() {
        assertThat(read(load("size-per-datacenter.csv").replace("18,12", "TBD,12") + "a,kafka,3.9.1,aws,r,~4,")
                        .fleet()
                        .clusters())
                .extracting(Cluster::nodeCount)
                .containsExactly(4);
    }

    @Test
    void aNameAndAContactPointAreEnough() {
        assertThat(UndiscoveredFact.listOpen(
                        read(load("contact-point-only.csv")).fleet().clusters().get(0)))
                .containsExactly(UndiscoveredFact.NODES);
        assertThat(read("Name,Contact point\na,127.60.0.1:9042\nb,127.60.0.2:9092\nb,127.60.0.3:9092")
                        .fleet()
                        .clusters())
                .extracting(Cluster::kind)
                .containsExactly(ClusterKind.CASSANDRA, ClusterKind.KAFKA);
    }

    @Test
    void theMappingInARefusalWorks() {
        assertThat(readWithProposal(load("ansible-group-brokers.yml")).nodeCount())
                .isEqualTo(2);
        assertThat(readWithProposal("Name,Kind,Version,Provider\na,kafka,3.9.1,aws")
                        .nodeCount())
                .isEqualTo(5);
    }

    @Test
    void yamlThatEndsInAnEscapeIsRefusedAtItsLine() {
        assertThat(TestFiles.listProblems(load("ends-in-escape.yaml"), ImportFormat.YAML))
                .singleElement()
                .asString()
                .startsWith("3:");
    }

    @Test
    void aLabelWithoutAValueIsListed() {
        assertThat(read(ApiClusters.inventoryYaml("a").replace("tier: gold", "labels: {app: }"))
                        .report()
                        .ignored())
                .singleElement()
                .asString()
                .contains("'app'");
    }

    private static Cluster readWithProposal(String text) {
        String detail = catchThrowableOfType(Refusal.class, () -> read(text)).detail();
        String mapping = detail.substring(detail.indexOf("apiVersion"))
                .replace("<region>", "us-east-1")
                .replace("<nodes>", "5");
        return read(text, Optional.of(toFile(mapping))).fleet().clusters().get(0);
    }

    private static List<Long> listGigabytes(ReadResult result) {
        return result.fleet().clusters().stream()
                .flatMap(cluster -> cluster.dataSize().stream())
                .map(size -> size.bytes() / 1_000_000_000)
                .toList();
    }

    private static String load(String name) {
        return TestFiles.readResource("/trackers/" + name);
    }

    private static ReadResult read(String text) {
        return read(text, Optional.empty());
    }

    private static ReadResult read(String text, Optional<SourceFile> mapping) {
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readWithReport(new ImportSources(List.of(toFile(text)), Optional.empty(), mapping), "fleet");
    }

    private static SourceFile toFile(String text) {
        return new SourceFile("", text.getBytes(StandardCharsets.UTF_8));
    }
}
