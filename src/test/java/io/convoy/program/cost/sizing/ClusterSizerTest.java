package io.convoy.program.cost.sizing;

import static io.convoy.program.cost.TestPrices.cluster;
import static io.convoy.program.cost.TestPrices.prices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.convoy.inventory.model.Cluster;
import io.convoy.program.cost.TestPrices;
import io.convoy.program.cost.prices.Catalogue;
import io.convoy.program.cost.prices.PriceList;
import io.convoy.program.cost.prices.PriceTable;
import io.convoy.program.cost.prices.Rates;
import io.convoy.program.cost.sizing.Sizing.DatacenterSizing;
import io.convoy.program.cost.sizing.Sizing.MachineChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSizerTest {
    private final ClusterSizer sizer = new ClusterSizer(prices("disk,gcp,,0.1"), 20);

    /** The old side has 6 nodes with 48 vCPUs. Twelve of type "half" cost 1 % less than six of type "same", but the number is kept. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cassandra | 1TiB  |                                        | 3 | 6 × same  | CPU
        cassandra | 1TiB  | architecture: arm64                    | 3 | 12 × half | CPU
        cassandra | 9TiB  |                                        | 3 | 6 × dense | data per node
        kafka     | 9TiB  |                                        | 3 | 6 × dense | CPU
        cassandra | 1TiB  | peak-cpu: 10%                          | 3 | 6 × half  | replicas
        cassandra | 2TiB  | peak-cpu: 10%                          | 3 | 6 × half  | disk
        cassandra | 1TiB  | peak-cpu: 40%                          | 3 | 6 × same  | CPU
        cassandra | 1TiB  | peak-cpu: 40%                          | 2 | 8 × same  | CPU
        kafka     | 1TiB  | peak-cpu: 10%, peak-network: 1200MiB/s | 3 | 6 × dense | network
        """)
    void theCheapestTypeThatMeetsEveryRuleIsProposed(
            String kind, String data, String labels, int racks, String expected, String rule) {
        MachineChoice choice = size(cluster(
                        kind, data, Objects.requireNonNullElse(labels, ""), racks, "aws/east", "old"))
                .proposal()
                .orElseThrow();

        assertThat(choice.describe()).isEqualTo(expected);
        assertThat(choice.decidedBy().name()).isEqualTo(rule);
    }

    @Test
    void twoZonesAreSizedForTwoReplicasAndTheConsequenceIsNamed() {
        assertThat(size(cluster("kafka", "1TiB", "", 2, "aws/east", "old")).notes())
                .anyMatch(note -> note.contains("factor of 2 in two zones") && note.contains("min.insync.replicas=1"));
    }

    @Test
    void aTypeWithoutLocalDisksGetsAttachedOnesThatArePaidFor() {
        MachineChoice choice = size(cluster("cassandra", "1500GiB", "", 3, "gcp/east", "bare"))
                .proposal()
                .orElseThrow();

        assertThat(choice.attachedDiskBytes()).contains(600L << 30);
        assertThat(choice.monthly().orElseThrow().usd().orElseThrow()).isCloseTo(6 * (365 + 64.42), within(0.1));
    }

    @Test
    void unknownValuesAreNamedAndNotGuessed() {
        DatacenterSizing withoutSize = size(cluster("cassandra", "", "peak-cpu: '0.4'", 3, "aws/east", "old"));
        DatacenterSizing elsewhere = size(cluster("cassandra", "1TiB", "", 3, "aws/west", "old"));

        assertThat(withoutSize.proposal()).isEmpty();
        assertThat(String.join(" ", withoutSize.notes()))
                .contains("set dataSize", "The label peak-cpu is '0.4' and is not used");
        assertThat(elsewhere.proposal().orElseThrow().monthly().orElseThrow().unknown())
                .containsExactly("price of same in aws/west");
        assertThat(size(cluster("cassandra", "1TiB", "", 3, "azure/east", "old"))
                        .proposal())
                .isEmpty();
    }

    @Test
    void everySampleClusterGetsAProposalThatCanBeWrittenAndIsStable() throws IOException {
        ClusterSizer builtIn = new ClusterSizer(
                new PriceList(
                        Catalogue.parse(PriceTable.CATALOGUE.readBuiltIn()),
                        Rates.parse(PriceTable.RATES.readBuiltIn())),
                20);

        assertThat(TestPrices.read(Files.readAllBytes(Path.of("inventory/fleet-2023.yaml"))))
                .hasSize(212)
                .allSatisfy(cluster -> {
                    Cluster sized = SizedTargets.apply(cluster, builtIn.size(cluster));

                    assertThat(sized.datacenters()).isEqualTo(cluster.datacenters());
                    assertThat(builtIn.size(sized).datacenters()).allSatisfy(site -> {
                        MachineChoice choice = site.proposal().orElseThrow();
                        assertThat(site.planned()).contains(choice.describe());
                        assertThat(choice.rules()).allMatch(rule -> rule.nodes() <= choice.nodes());
                    });
                });
    }

    @Test
    void anOldTypeThatTheCatalogueLacksGetsNoProposal() {
        PriceList withoutOld = new PriceList(
                Catalogue.parse(TestPrices.CATALOGUE.replace(",old,", ",older,")),
                prices("").rates());

        DatacenterSizing sizing = new ClusterSizer(withoutOld, 20)
                .size(cluster("kafka", "1TiB", "", 3, "aws/east", "same"))
                .datacenters()
                .get(0);

        assertThat(sizing.proposal()).isEmpty();
        assertThat(sizing.notes()).singleElement().asString().contains("6 × old", "catalogue");
    }

    private DatacenterSizing size(Cluster cluster) {
        return sizer.size(cluster).datacenters().get(0);
    }
}
