package io.convoy.engine.cassandra.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.model.CassandraVersion;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.ring.ClusterConfiguration;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.Node;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Replication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Plans every Cassandra cluster of the sample fleet, for a healthy ring of the version that the inventory names. */
class SampleFleetPlanTest {

    private static final List<String> KEYSPACES =
            List.of("system_auth", "system_distributed", "system_traces", "orders", "customers", "archive");

    @Test
    void noClusterIsBlockedAndOldVersionsGetWarningsAboutWeakerGuarantees() throws IOException {
        Fleet fleet = new InventoryReader(ByteSize.parse("64MiB"))
                .readFleet(Files.readAllBytes(Path.of("inventory/fleet-2023.yaml")), ImportFormat.YAML, "fleet");
        List<CassandraCluster> clusters = fleet.clusters().stream()
                .filter(CassandraCluster.class::isInstance)
                .map(CassandraCluster.class::cast)
                .toList();
        assertThat(clusters).extracting(Cluster::version).contains("3.11.19", "4.0.17", "4.1.10", "5.0.6");

        assertThat(clusters).allSatisfy(cluster -> {
            ChangePlan plan = new AddDatacenterPlanBuilder(TestClusters.POLICY)
                    .buildPlan(fleet.name(), cluster, Optional.of(createRing(cluster)));
            List<String> subjects =
                    plan.findings().stream().map(Finding::subject).toList();
            boolean isOld = CassandraVersion.parse(cluster.version()).isBefore(4, 1);

            assertThat(plan.findings())
                    .as("%s", cluster.name())
                    .noneMatch(finding -> finding.severity() == Finding.Severity.BLOCKER);
            assertThat(subjects.contains("schema freeze"))
                    .as("%s", cluster.name())
                    .isEqualTo(isOld);
            assertThat(subjects.contains("client detection"))
                    .as("%s", cluster.name())
                    .isEqualTo(isOld);
        });
    }

    static Topology createRing(CassandraCluster cluster) {
        List<RingMember> members = new ArrayList<>();
        Map<String, Integer> factors = new TreeMap<>();
        for (Datacenter datacenter : cluster.datacenters()) {
            factors.put(
                    datacenter.name(),
                    Math.min(3, datacenter.nodes(cluster.name()).size()));
            for (Node node : datacenter.nodes(cluster.name())) {
                String address =
                        node.address().orElse("10.0." + members.size() / 250 + "." + (members.size() % 250 + 1));
                members.add(new RingMember(
                        address,
                        "host-" + address,
                        datacenter.name(),
                        node.rack(),
                        cluster.version(),
                        true,
                        "NORMAL",
                        16,
                        ByteSize.parse("100MiB"),
                        Optional.of(ByteSize.parse("10GiB")),
                        List.of(),
                        List.of()));
            }
        }
        return new Topology(
                cluster.name().value(),
                "Murmur3Partitioner",
                "GossipingPropertyFileSnitch",
                members,
                KEYSPACES.stream()
                        .map(name -> TestClusters.keyspace(name, Replication.perDatacenter(factors)))
                        .toList(),
                Map.of("v1", members.stream().map(RingMember::address).toList()),
                List.of("cassandra", "operator"),
                List.of(),
                TestClusters.NO_CLIENT_USAGE,
                Map.of(),
                Optional.empty(),
                false,
                ClusterConfiguration.UNKNOWN);
    }
}
