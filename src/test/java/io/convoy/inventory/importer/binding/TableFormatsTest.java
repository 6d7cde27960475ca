package io.convoy.inventory.importer.binding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.importer.binding.InventoryReader.ReadResult;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Environment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables as spreadsheets, databases and their users write them. */
class TableFormatsTest {

    private static final String TABLE = """
            cluster,kind,version,datacenter,provider,region,rack,nodes,data_size
            orders,cassandra,4.1.10,fra1,aws,eu-central-1,a,3,2TiB
            clicks,kafka,3.9.2,fra1,aws,eu-central-1,b,6,
            """;

    @ParameterizedTest
    @ValueSource(strings = {"\t", ";", "|"})
    void everyCellSeparatorGivesTheSameTable(String separator) {
        assertThat(read(TABLE.replace(",", separator)).fleet())
                .isEqualTo(read(TABLE).fleet());
    }

    @Test
    void textAroundATableIsSkippedAndReported() {
        String dressed = "All clusters, as of today\n\n" + TABLE.replace("clicks", header() + "\nclicks")
                + "\nexported by Ann on 1 December\n,,,,,,,9,2TiB\n";

        ReadResult reading = read(dressed);

        assertThat(reading.fleet()).isEqualTo(read(TABLE).fleet());
        assertThat(reading.report().ignored())
                .containsExactlyInAnyOrder(
                        "line 1: this row stands above the header",
                        "line 5: this row repeats the header",
                        "line 8: this row is a note",
                        "line 9: this row is a total");
    }

    @Test
    void aColumnThatOnlyCountsTheRowsNeedsNoHeader() {
        String numbered = TABLE.replace("cluster,", ",cluster,")
                .replace("orders", "0,orders")
                .replace("clicks", "1,clicks");

        assertThat(read(numbered).fleet()).isEqualTo(read(TABLE).fleet());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ; | 1,5TiB      | 1.5TiB
            ; | 1.024 GiB   | 1TiB
            ; | 1.024,5 GiB | 1024.5GiB
            , | 1 024 GiB   | 1TiB
            , | 1.5 tib     | 1.5TiB
            , | 2 TB        | 2000000000000B
            , | 300G        | 300000000000B
            , | 12          | refused
            """)
    void sizesAreParsedInCommonNotations(String separator, String written, String size) {
        String table = TABLE.replace(",", separator).replace("2TiB", written);

        String read = catchThrowableOfType(Refusal.class, () -> read(table)) == null
                ? String.valueOf(read(table)
                        .fleet()
                        .clusters()
                        .get(0)
                        .dataSize()
                        .orElseThrow()
                        .bytes())
                : "refused";

        assertThat(read)
                .isEqualTo(
                        size.equals("refused")
                                ? size
                                : String.valueOf(ByteSize.parse(size).bytes()));
    }

    @Test
    void aSizeIsParsedLikeTheOthersInItsColumn() {
        String table = TABLE.replace(",", ";").replace("b;6;", "b;6;12.5 GiB").replace("2TiB", "1.234 TiB");

        assertThat(read(table).fleet().clusters().get(0).dataSize()).contains(ByteSize.parse("1.234TiB"));
    }

    @Test
    void aDotThatIsReadAsAThousandsSeparatorIsReported() {
        assertThat(read(TABLE.replace(",", ";").replace("2TiB", "1.234 GiB"))
                        .report()
                        .guessed())
                .containsExactly(
                        "line 2: size '1.234 GiB' was read as 1234 GiB",
                        "line 2: a cluster counts as production if no file gives its environment");
    }

    @Test
    void clustersWhoseNamesDifferInNonAsciiLettersStaySeparate() {
        String table =
                TABLE.replace("orders", "M\u00fcller 1") + "Muller 1,cassandra,4.1.10,fra1,aws,eu-central-1,b,3,\n";

        Refusal refusal = catchThrowableOfType(Refusal.class, () -> read(table));

        assertThat(refusal.problems()).singleElement().satisfies(problem -> assertThat(problem.message())
                .contains("Muller 1"));
    }

    @Test
    void commonSynonymsAreMappedToInventoryTerms() {
        ReadResult reading = read(TABLE.replace("version,", "version,environment,")
                .replace("4.1.10,", "v4.1.10,PROD,")
                .replace("3.9.2,", "3.9.2,uat,")
                .replace("cassandra", "Apache Cassandra")
                .replace("orders", "Orders (EU)")
                .replace("aws", "Amazon Web Services"));

        Cluster orders = reading.fleet().clusters().get(0);
        assertThat(orders.name().value()).isEqualTo("orders-eu");
        assertThat(orders.version()).isEqualTo("4.1.10");
        assertThat(reading.fleet().clusters())
                .extracting(Cluster::environment)
                .containsExactly(Environment.PRODUCTION, Environment.STAGING);
        assertThat(reading.report().guessed())
                .contains(
                        "line 2: cluster 'Orders (EU)' is called orders-eu in the inventory",
                        "line 2: environment 'PROD' was read as production");
    }

    /**
     * Written by openpyxl: a sheet for each environment, merged cells, a sum without a cached value, and the 1904 date
     * system.
     */
    @Test
    void aWorkbookWithASheetForEachEnvironmentIsReadWhole() throws IOException {
        byte[] workbook;
        try (InputStream file = TableFormatsTest.class.getResourceAsStream("environments.xlsx")) {
            workbook = Objects.requireNonNull(file).readAllBytes();
        }

        ReadResult reading = read(workbook, Optional.of("versions: {orders: 4.1.10}"));

        assertThat(reading.report().ignored())
                .as("a number is read as it is displayed")
                .anyMatch(note -> note.contains("version '4.10'"));
        assertThat(reading.fleet().clusters())
                .extracting(cluster ->
                        SampleSourcesTest.sketch(cluster) + " " + cluster.environment() + " " + cluster.labels())
                .containsExactly(
                        "orders cassandra 4.1.10 aws/eu-central-1 6 PRODUCTION {Since=2024-01-02}",
                        "orders-next cassandra 5.0.2 aws/eu-central-1 3 STAGING {}");
    }

    @Test
    void unknownColumnsAreRefusedWithASuggestedMapping() throws IOException {
        byte[] table = Files.readAllBytes(Path.of("inventory/samples/cmdb.csv"));

        Refusal refusal = catchThrowableOfType(Refusal.class, () -> read(table, Optional.empty()));

        String proposed = refusal.detail().substring(refusal.detail().indexOf("apiVersion"));

        ReadResult reading = read(table, Optional.of(proposed.replace("<provider>", "aws")));
        assertThat(reading.fleet().clusters())
                .extracting(SampleSourcesTest::sketch)
                .containsExactly("orders-production cassandra 4.1.10 aws/eu-central-1 3");
    }

    @Test
    void anErrorInAMappingIsAttributedToTheMapping() {
        Refusal refusal = catchThrowableOfType(
                Refusal.class,
                () -> read(
                        TABLE.getBytes(UTF_8),
                        Optional.of("apiVersion: convoy/v1\nkind: Mapping\ncolumns: {Stage: enviroment}\n")));

        assertThat(refusal.problems()).singleElement().satisfies(problem -> assertThat(problem.message())
                .startsWith("mapping: 'enviroment' is not a column: did you mean 'environment'?"));
    }

    @Test
    void theLoadsOfAllRacksAreAddedUp() {
        String table = """
                cluster,kind,version,datacenter,provider,region,rack,nodes,load
                orders,cassandra,4.1.10,fra1,aws,eu-central-1,a,1,2TiB
                orders,cassandra,4.1.10,fra1,aws,eu-central-1,b,1,2TiB
                """;

        assertThat(read(table).fleet().clusters().get(0).dataSize()).contains(ByteSize.parse("4TiB"));
    }

    @Test
    void aClusterNamedLikeATotalRowIsNotSkipped() {
        String table = """
                cluster,kind,version,nodes,team
                count-service,cassandra,4.1.10,3,shop
                carts,cassandra,4.1.10,3,sum
                Total,,,6,
                """;
        String mapping = """
                apiVersion: convoy/v1
                kind: Mapping
                values: {provider: aws, region: us-east-1, datacenter: dc1}
                """;

        ReadResult reading = read(table.getBytes(UTF_8), Optional.of(mapping));

        assertThat(reading.fleet().clusters())
                .extracting(cluster -> cluster.name().value())
                .containsExactlyInAnyOrder("count-service", "carts");
        assertThat(reading.report().ignored()).containsExactly("line 4: this row is a total");
    }

    @Test
    void aHeadingIsAGuessThatReplacesNoStoredEnvironment() {
        ReadResult reading = read("Exported by the dev team\n\n" + TABLE);

        assertThat(reading.fleet().clusters()).extracting(Cluster::environment).containsOnly(Environment.DEVELOPMENT);
        assertThat(reading.clustersWithEnvironment()).isEmpty();
    }

    @Test
    void aMappingWithAMisspeltColumnGetsASuggestion() {
        Refusal refusal = catchThrowableOfType(
                Refusal.class,
                () -> read(
                        TABLE.replace("cluster,", "Service,").getBytes(UTF_8),
                        Optional.of("apiVersion: convoy/v1\nkind: Mapping\ncolumns: {Servce: cluster}\n")));

        assertThat(refusal.problems()).anyMatch(problem -> problem.message()
                .equals("The mapping has a column 'servce' and the table has none: did you mean 'Service'?"));
    }

    private static String header() {
        return TABLE.lines().findFirst().orElseThrow();
    }

    private static ReadResult read(String table) {
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readWithReport(table.getBytes(UTF_8), ImportFormat.CSV, "fleet");
    }

    private static ReadResult read(byte[] table, Optional<String> mapping) {
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readWithReport(
                        new ImportSources(
                                List.of(new SourceFile("", table)),
                                Optional.empty(),
                                mapping.map(text -> new SourceFile("mapping", text.getBytes(UTF_8)))),
                        "fleet");
    }
}
