package io.convoy.engine.cassandra.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.SecretReference;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.ContactPoints;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Fleet;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.ClientLatency;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Discovery reads a real cluster. */
@Tag("cassandra")
class CassandraDiscoveryIT {

    private static LabCluster source;
    private static CassandraRig rig;

    @BeforeAll
    static void startTheSource() {
        source = TestLab.source();
        rig = new CassandraRig(TestLab.CLUSTER, source.addresses());
    }

    @AfterAll
    static void close() {
        rig.close();
    }

    @Test
    void aRunningClusterReadsBackAsAnInventoryFile() {
        Cluster found = new CassandraDiscovery(rig.connections())
                .discoverCluster(
                        way(door(ContactPoints.NATIVE_PORT), Optional.of(new SecretReference("env:OPERATOR"))));

        assertThat(found.profile().version()).isEqualTo("5.0.9");
        assertThat(found.profile().dataSize()).isPresent();
        assertThat(found.datacenters()).hasSize(1).first().satisfies(datacenter -> {
            assertThat(datacenter.name()).isEqualTo("dc_old");
            assertThat(datacenter.layout().nodeCount())
                    .isEqualTo(source.addresses().size());
        });
        String yaml = InventoryExport.toYaml(new Fleet("found", List.of(found)));
        InventoryReader reader = new InventoryReader(ByteSize.parse("1MiB"));
        assertThat(reader.readFleet(yaml.getBytes(UTF_8), ImportFormat.YAML, "").clusters())
                .containsExactly(found);
    }

    @Test
    void anUnreachableAddressIsRefusedAndNamed() {
        Endpoint unreachable = door(ContactPoints.NATIVE_PORT + 1);

        assertThatThrownBy(() ->
                        new CassandraDiscovery(rig.connections()).discoverCluster(way(unreachable, Optional.empty())))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining(unreachable.toString());
    }

    @Test
    void theNodesReportClientLatency() {
        CassandraLatencyProbe probe = new CassandraLatencyProbe(rig.connections(), Clock.systemUTC());
        ClusterConnections clusterConnections = rig.connections().forCluster(rig.cluster());

        // A node reckons its rates every five seconds.
        ClientLatency latency = await().atMost(Duration.ofMinutes(2))
                .until(
                        () -> {
                            for (int read = 0; read < 20; read++) {
                                clusterConnections
                                        .connectToAnyNode()
                                        .queryRows("SELECT role FROM system_auth.roles WHERE role = ?", "cassandra");
                            }
                            return probe.readLatency(rig.cluster());
                        },
                        Optional::isPresent)
                .orElseThrow();

        assertThat(latency.median()).isPositive().isLessThanOrEqualTo(latency.p99());
        assertThat(latency.p99()).isLessThan(Duration.ofMinutes(1));
    }

    private static Access way(Endpoint address, Optional<SecretReference> credentials) {
        return new Access(List.of(address), credentials, Optional.empty());
    }

    private static Endpoint door(int port) {
        return new Endpoint(source.addresses().get(1), port);
    }
}
