package io.convoy.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.ClusterName;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.servers.TestClusterSettings;
import io.convoy.lab.software.LabHome;
import io.convoy.migration.provision.NodeOrder;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A cluster of Cassandra 4.1 without authentication, on ports of its own and with nested settings, moves with no credentials at all.
 * Its new node starts from nothing but the order. The first run is abandoned at its cutover.
 */
@Timeout(900)
@Tag("nightly")
class OpenClusterIT {

    private static final ClusterName CLUSTER = new ClusterName("wiki");
    private static final String OLD = "127.1.9.1";
    private static final String NEW = "127.1.10.1";
    private static final int ROWS = 200;

    /** The settings that the new node must inherit, as {@code system_views.settings} prints them. */
    private static final List<String> INHERITED = List.of(
            "endpoint_snitch",
            "storage_port",
            "max_mutation_size",
            "hints_compression.class_name",
            "table_properties_warned",
            "commitlog_compression.class_name",
            "commitlog_compression.parameters",
            "memtable.configurations");

    private static final String INVENTORY = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: lab
            defaults: {environment: development, provider: lab, region: loopback}
            clusters:
              - name: wiki
                kind: cassandra
                version: 4.1.10
                datacenters: [{name: old, nodes: [{name: old-1, address: 127.1.9.1, rack: r1}]}]
                access: {contactPoints: ["127.1.9.1:9142"]}
                target:
                  strategy: cassandra-add-datacenter
                  settings: {num_tokens: 16, native_transport_port: 9242, max_hint_window: 90m}
                  datacenters: [{name: new, replaces: old, nodes: [{name: new-1, address: 127.1.10.1, rack: r1}]}]
            """;

    private final DemoDirectory place =
            new DemoDirectory(Path.of("target", "open-cluster").toAbsolutePath());

    @Test
    void theClusterMovesWithoutCredentialsAndKeepsItsSettings() {
        TestLab.stopSource();
        place.deleteServerData();
        try (Lab lab = Lab.open(LabHome.standard(), place.labDirectory())) {
            lab.deleteAllNodes();
            lab.directory().setMachineImage(CLUSTER, LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS);
            lab.defineCassandraCluster(CLUSTER, List.of(source())).start();
            Map<String, String> before;
            try (CqlSession client = connect(OLD, 9142, "old")) {
                client.execute(
                        "CREATE KEYSPACE wiki WITH replication = {'class': 'NetworkTopologyStrategy', 'old': 1}");
                client.execute("CREATE TABLE wiki.pages (id int PRIMARY KEY) WITH memtable = 'sharded'");
                IntStream.range(0, ROWS).forEach(id -> client.execute("INSERT INTO wiki.pages (id) VALUES (?)", id));
                before = settings(client, INHERITED);
            }

            JsonNode run = move();

            assertThat(run.path("state").asText()).isEqualTo("SUCCEEDED");
            assertThat(run.toString())
                    .contains("no critical difference", "Accepted that no seed of " + NEW, "auto_bootstrap: false")
                    .doesNotContain("Other difference", "ensure-superuser");
            try (CqlSession client = connect(NEW, 9242, "new")) {
                assertThat(client.execute("SELECT id FROM wiki.pages").all()).hasSize(ROWS);
                assertThat(settings(client, INHERITED)).hasSameSizeAs(INHERITED).isEqualTo(before);
                assertThat(settings(client, List.of("num_tokens", "max_hint_window")))
                        .isEqualTo(Map.of("num_tokens", "16", "max_hint_window", "90m"));
            }
        }
    }

    private JsonNode move() {
        try (TestConvoy convoy = new TestConvoy(place, CLUSTER, Map.of())) {
            convoy.importInventory(INVENTORY.getBytes(UTF_8));
            JsonNode plan = convoy.createPlan();
            assertThat(OrdersRig.canBeApproved(plan)).as("%s", plan).isTrue();
            convoy.approvePlan(plan);
            convoy.startWave("open");
            String first = convoy.awaitRunId(1);
            convoy.awaitStep(first, "gate", step -> true);
            String run = convoy.abandonAndPlanAgain(first);
            convoy.confirmCurrentStep(run, convoy.awaitStep(run, "gate", step -> true));
            convoy.confirmCurrentStep(run, convoy.awaitStep(run, "point-of-no-return", step -> true));
            // A single new node can become its own seed only by a restart.
            convoy.confirmCurrentStep(
                    run, convoy.awaitStep(run, "decommission-node", step -> step.at("/progress/request")
                            .isObject()));
            return convoy.awaitEnd(run);
        }
    }

    private static NodeOrder source() {
        Map<String, String> settings = TestClusterSettings.of(CLUSTER.value(), List.of(OLD));
        settings.keySet().removeAll(List.of("authenticator", "authorizer"));
        settings.putAll(Map.of(
                "native_transport_port", "9142",
                "storage_port", "7100",
                // A decommission waits for twice this time.
                "write_request_timeout", "2000ms",
                "max_mutation_size", "1MiB",
                "table_properties_warned", "[comment, caching]",
                "hints_compression", "[{class_name: SnappyCompressor}]",
                "commitlog_compression", "[{class_name: LZ4Compressor, parameters: [{lz4_compressor_type: high}]}]",
                "memtable",
                        "{configurations: {skiplist: {class_name: SkipListMemtable}, default: {inherits: skiplist},"
                                + " sharded: {class_name: ShardedSkipListMemtable, parameters: {shards: '2'}}}}"));
        return new NodeOrder(
                CLUSTER,
                "old-1",
                new NodeOrder.Placement("old", "r1", Optional.empty()),
                Optional.of(OLD),
                "cassandra",
                "4.1.10",
                settings);
    }

    /** The entries of a printed list or map are sorted, because their order says nothing. */
    private static Map<String, String> settings(CqlSession client, List<String> keys) {
        Map<String, String> settings = new TreeMap<>();
        client.execute("SELECT name, value FROM system_views.settings")
                .forEach(row -> settings.put(
                        row.getString("name"),
                        Arrays.stream(String.valueOf(row.getString("value"))
                                        .replaceAll("^[\\[{]|[\\]}]$", "")
                                        .split(", ", -1))
                                .sorted()
                                .collect(Collectors.joining(", "))));
        settings.keySet().retainAll(keys);
        return settings;
    }

    private static CqlSession connect(String address, int port, String datacenter) {
        return CqlSession.builder()
                .addContactPoint(new InetSocketAddress(address, port))
                .withLocalDatacenter(datacenter)
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofMinutes(1))
                        .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, Duration.ofMinutes(1))
                        .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, Duration.ofMinutes(1))
                        .withDuration(DefaultDriverOption.METADATA_SCHEMA_WINDOW, Duration.ofMillis(10))
                        .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                        .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                        .build())
                .build();
    }
}
