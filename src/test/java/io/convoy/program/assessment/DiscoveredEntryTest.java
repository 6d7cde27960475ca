package io.convoy.program.assessment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.store.ResolvedCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiscoveredEntryTest {

    private static final String HOSTS = "cluster,kind,version,provider,region,datacenter,host,address,rack\n";

    private static Cluster read(String table) {
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readFleet(table.getBytes(UTF_8), ImportFormat.CSV, "shop")
                .clusters()
                .get(0);
    }

    private static DiscoveredEntry.Comparison compare(Cluster stated, String running) {
        return DiscoveredEntry.compare(ResolvedCluster.withoutRules(stated), read(HOSTS + running), host -> Set.of());
    }

    @Test
    void countedNodesBecomeTheRunningOnesAndKeepTheirRegionsAndMachines() {
        Cluster stated = read(
                "cluster,kind,version,provider,region,nodes,node_size,target region\na,cassandra,4.0.1,aws,eu-west-1,3,big,x\na,cassandra,4.0.1,aws,us-east-1,1,small,y");
        String running =
                "z,cassandra,4.1.10,u,u,us-east,n1,127.0.0.1,r1\nz,cassandra,4.1.10,u,u,dublin,n2,127.0.0.2,r2";

        DiscoveredEntry.Comparison comparison = compare(stated, running);

        assertThat(comparison.differences())
                .contains(
                        "version: 4.0.1 in the inventory, 4.1.10 running",
                        "nodes of dublin: 3 in the inventory, 1 running");
        Cluster corrected = comparison.corrected().orElseThrow();
        assertThat(corrected.datacenters().get(0))
                .isEqualTo(new Datacenter(
                        "dublin",
                        "aws",
                        "eu-west-1",
                        new NamedNodes(
                                List.of(new Node("a-dublin-1", Optional.of("127.0.0.2"), "r2", Optional.of("big"))))));
        assertThat(corrected.labels()).containsEntry("target-region/dublin", "x");
        assertThat(compare(corrected, running).differences()).isEmpty();
    }

    @Test
    void theRegionOfADatacenterIsNotGuessed() {
        DiscoveredEntry.Comparison comparison = compare(
                read("cluster,kind,version,provider,region,nodes\na,cassandra,4.1.10,aws,eu-west-1,1"),
                "z,cassandra,4.1.10,u,u,one,n1,127.0.0.1,r\nz,cassandra,4.1.10,u,u,two,n2,127.0.0.2,r");

        assertThat(comparison.corrected()).isEmpty();
        assertThat(comparison.differences().get(0)).contains("one (1) and two (1) running");
    }

    @Test
    void aReplacementNeverTakesTheNameOfAnotherNode() {
        Cluster stated =
                read(HOSTS + "a,cassandra,4.1.10,p,r,d,a-d-1,127.0.0.1,r\na,cassandra,4.1.10,p,r,d,mine,127.0.0.2,r");

        assertThat(compare(stated, "z,cassandra,4.1.10,u,u,d,n1,127.0.0.2,r\nz,cassandra,4.1.10,u,u,d,n2,127.0.0.3,r")
                        .corrected()
                        .orElseThrow()
                        .datacenters()
                        .get(0)
                        .nodeNames(stated.name()))
                .containsExactly("mine", "a-d-2");
    }

    @Test
    void aBrokerThatMayOnlyBeDownIsNotDropped() {
        DiscoveredEntry.Comparison comparison = compare(
                read(HOSTS + "a,kafka,3.9.2,p,r,d,k1,127.0.0.1,r\na,kafka,3.9.2,p,r,d,k2,127.0.0.2,r"),
                "z,kafka,3.9,u,u,u,broker-1,127.0.0.1,r");

        assertThat(comparison.corrected()).isEmpty();
        assertThat(comparison.differences())
                .contains("not found in d: k2")
                .noneMatch(line -> line.startsWith("version"));
    }

    @Test
    void onlyMissingAddressesMakeThePlannerUseTheDiscoveredBrokers() {
        Cluster counted = read("cluster,kind,version,provider,region,nodes\na,kafka,3.9.2,p,r,1");
        Cluster outdated = read(HOSTS + "a,kafka,3.6.2,p,r,d,k1,127.0.0.1,r");
        String running = "z,kafka,3.9,u,u,u,broker-1,127.0.0.1,r";

        assertThat(compare(counted, running).findEntryWithUnlistedBrokers(counted))
                .isPresent();
        assertThat(compare(outdated, running).findEntryWithUnlistedBrokers(outdated))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"cassandra,4.1.10,9042,west", "kafka,3.9,9092,east"})
    void aNameWithAContactPointIsCompleted(String kind, String version, int port, String secondDatacenter) {
        String running = "z,%1$s,%2$s,u,u,east,n1,127.0.0.1,r1\nz,%1$s,%2$s,u,u,%3$s,n2,127.0.0.2,r2"
                .formatted(kind, version, secondDatacenter);

        Cluster completed = compare(read("cluster,contact points\na,127.0.0.1:" + port), running)
                .corrected()
                .orElseThrow();

        assertThat(completed.version()).isEqualTo(version);
        assertThat(completed.nodeCount()).isEqualTo(2);
        assertThat(completed.labels()).isEmpty();
        assertThat(compare(completed, running).differences()).isEmpty();
    }
}
