package io.convoy.engine.cassandra.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.access.JumpCommand;
import io.convoy.engine.cassandra.connection.RequestCountScenario;
import io.convoy.engine.cassandra.model.KnownTools;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.nodes.SuperuserAndClientSteps;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.preflight.PreflightChecks;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologyObserver;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.importer.binding.AccessReader;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.tls.TestStores;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.software.LoopbackDaemon;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.PlannedStep;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clusters as production has them: certificates on both sides, encryption between nodes, JMX with TLS and a password. */
@Timeout(900)
@Tag("cassandra")
class SecuredClusterIT {

    private static final int JMX_PORT = 7299;
    private static final String JMX_LOGIN = "monitor:keeps-watch";
    private static final List<String> ADDRESSES = List.of("127.13.1.1", "127.13.1.2", "127.13.2.1");
    private static final TestStores STORES = new TestStores(Path.of("target", "secured-cluster"));
    private static final Map<String, String> SECRETS = Map.of(
            "VAULT_CQL", "cassandra:cassandra",
            "VAULT_JMX", JMX_LOGIN,
            "WRONG_JMX", "monitor:guesses",
            "VAULT_TRUST", TestStores.PASSWORD,
            "OWN", "own'secret");

    /** The value of {@code --access} for {@code convoy import --discover}. */
    private static final Map<String, String> KEYS = Map.ofEntries(
            Map.entry("credentials", "env:VAULT_CQL"),
            Map.entry("securityProtocol", "SSL"),
            Map.entry("trustStore", "file:" + STORES.path("nodes")),
            Map.entry("trustStorePassword", "env:VAULT_TRUST"),
            Map.entry("keyStore", "file:" + STORES.path("convoy")),
            Map.entry("keyStorePassword", "env:VAULT_TRUST"),
            Map.entry("jmx.port", Integer.toString(JMX_PORT)),
            Map.entry("jmx.credentials", "env:VAULT_JMX"),
            Map.entry("jmx.securityProtocol", "SSL"));

    private static final JumpCommand RELAY = new JumpCommand(
            "relay",
            List.of("bash", "-c", "exec 3<>/dev/tcp/$0/$1; cat <&0 >&3 & exec cat <&3", "{address}", "{port}"));

    private static final DatacenterLayout VAULT = DatacenterLayout.firstDatacenter("vault", "dc_old", "127.13.1", 2);
    private static final DatacenterLayout ATTIC =
            DatacenterLayout.firstDatacenter("attic", "dc_old", "127.13.2", 1).withVersion("4.1.10");
    private static final Endpoint DOOR = new Endpoint("127.13.1.1", 9042);
    private static final List<LabNode> STARTED = new ArrayList<>();

    @BeforeAll
    static void startTheFirst() {
        STORES.createSelfSigned("node", ADDRESSES)
                .createSelfSigned("convoy", List.of("127.0.0.1"))
                .createTrustStore("nodes", "node")
                .createTrustStore("everybody", "node", "convoy");
        start(VAULT);
    }

    private static void start(DatacenterLayout layout) {
        DatacenterLayout secured = layout.withSettings(settings());
        LabCluster cluster = TestLab.lab().defineCassandraCluster(secured.cluster(), secured.orders());
        STARTED.addAll(cluster.nodes());
        cluster.start();
    }

    @AfterAll
    static void end() {
        STARTED.forEach(LabNode::retire);
    }

    private static Map<String, String> settings() {
        String stores =
                "keystore: %s, keystore_password: %s, truststore: %s, truststore_password: %s, require_client_auth: true}"
                        .formatted(
                                STORES.path("node"),
                                TestStores.PASSWORD,
                                STORES.path("everybody"),
                                TestStores.PASSWORD);
        return Map.of(
                "client_encryption_options",
                "{enabled: true, optional: false, " + stores,
                "server_encryption_options",
                "{internode_encryption: all, " + stores,
                "-Djavax.net.ssl.keyStore",
                STORES.path("node"),
                "-Djavax.net.ssl.keyStorePassword",
                TestStores.PASSWORD,
                "-D" + LoopbackDaemon.SECURED_PORT_PROPERTY,
                Integer.toString(JMX_PORT),
                "-D" + LoopbackDaemon.SECURED_LOGIN_PROPERTY,
                JMX_LOGIN);
    }

    @Test
    void aSecuredClusterIsDiscoveredAndPlannedAndItsConnectionsWork() {
        assertReached(DOOR);
    }

    @Test
    void aSecuredClusterOfTheOldestVersionWorksToo() {
        start(ATTIC);

        assertReached(new Endpoint("127.13.2.1", 9042));
    }

    private static void assertReached(Endpoint door) {
        Cluster found = discover(door, KEYS);

        String yaml = InventoryExport.toYaml(new Fleet("found", List.of(found)));
        assertThat(new InventoryReader(ByteSize.parse("1MiB"))
                        .readFleet(yaml.getBytes(UTF_8), ImportFormat.YAML, "")
                        .clusters())
                .containsExactly(found);
        assertThat(found.profile().dataSize()).as("told by JMX").isPresent();
        Cluster moving = moving(found);
        try (CassandraRig rig = new CassandraRig(moving, SECRETS, Map.of())) {
            Topology topology = new TopologyObserver(rig.connections(), KnownTools.NONE).observe(moving);
            assertThat(topology.members()).extracting(RingMember::mode).containsOnly("NORMAL");
            ChangePlan plan =
                    new AddDatacenterPlanBuilder(TestClusters.POLICY).buildPlan("lab", moving, Optional.of(topology));
            assertThat(plan.isBlocked()).as("%s", plan.findings()).isFalse();

            assertThat(plan.steps())
                    .map(PlannedStep::apply)
                    .filteredOn(ProvisionNodes.class::isInstance)
                    .singleElement()
                    .isInstanceOfSatisfying(ProvisionNodes.class, order -> assertThat(order.settings())
                            .containsEntry("endpoint_snitch", "GossipingPropertyFileSnitch")
                            .containsEntry("authenticator", "PasswordAuthenticator")
                            .containsEntry("client_encryption_options.require_client_auth", "true")
                            .containsEntry("server_encryption_options.internode_encryption", "all")
                            .containsEntry(
                                    "server_encryption_options.keystore_password",
                                    "${env:SERVER_ENCRYPTION_OPTIONS_KEYSTORE_PASSWORD}")
                            .doesNotContainKeys("listen_address", "memtable_heap_space", "disk_access_mode")
                            .doesNotContainValue(TestStores.PASSWORD));
            SuperuserAndClientSteps.createSuperuser(rig);
            assertThat(SuperuserAndClientSteps.proveNoClients(
                            rig, "dc_old", new KnownTools(List.of("cassandra"), List.of())))
                    .anyMatch(line -> line.contains("counted no request"));
            assertThat(rig.clusterConnections().capabilities(door.host()).listRepairingKeyspaces())
                    .isEmpty();
            new RequestCountScenario(rig, door.host()).run(topology.members().size());
        }
    }

    @Test
    void aRefusedLoginIsReportedWithItsCause() {
        assertThat(errorFor(DOOR, without("keyStore", "keyStorePassword")))
                .contains("it wants a certificate of Convoy's (mutual TLS). Set access.keyStore");
        assertThat(errorFor(DOOR, Map.of("credentials", "env:VAULT_CQL")))
                .contains("it expects TLS. Set access.securityProtocol: SSL");
        assertThat(errorFor(DOOR, with("credentials", "env:WRONG_JMX")))
                .contains(
                        "as monitor: it refuses the login. Correct the user and the password behind access.credentials");
        assertThat(jmxErrorFor(DOOR, with("jmx.credentials", "env:WRONG_JMX")))
                .contains("it refuses the login. Correct the user and the password behind access.jmx.credentials");
        assertThat(jmxErrorFor(DOOR, without("jmx.securityProtocol")))
                .contains("it expects TLS. Set access.jmx.securityProtocol: SSL");
    }

    @Test
    void aRefusedJmxConnectionIsNamedAndNoNodeIsCalledDown() {
        Map.of(
                        with("jmx.credentials", "env:WRONG_JMX"), "it refuses the login",
                        with("jmx.port", Integer.toString(JMX_PORT + 1)), "if JMX listens on the node's loopback only")
                .forEach((keys, layer) -> {
                    Cluster moving = moving(discover(DOOR, keys));
                    try (CassandraRig rig = new CassandraRig(moving, SECRETS, Map.of())) {
                        Topology topology = new TopologyObserver(rig.connections(), KnownTools.NONE).observe(moving);

                        assertThat(new PreflightChecks(TestClusters.POLICY).collectFindings(topology, moving))
                                .filteredOn(finding -> finding.severity() == Finding.Severity.BLOCKER)
                                .hasSize(2)
                                .allSatisfy(finding -> assertThat(finding.message() + finding.remedy())
                                        .contains("It is up", layer)
                                        .doesNotContain("removenode"));
                        assertThat(new CassandraDiscovery(rig.connections()).findWarnings(moving))
                                .singleElement()
                                .asString()
                                .contains(layer);
                        assertThat(new CassandraStatusProbe(rig.connections()).observeNodes(moving))
                                .filteredOn(node -> node.datacenter().equals("dc_old"))
                                .hasSize(2)
                                .allSatisfy(node -> assertThat(node.toString())
                                        .contains("answers CQL, but not JMX", layer)
                                        .doesNotContain("DOWN", "STOPPED"));
                    }
                });
    }

    @Test
    void jmxIsReachedThroughACommandOfTheServersConfiguration() {
        Cluster found = discover(DOOR, with("jmx.command", "relay"));

        try (CassandraRig rig = new CassandraRig(found, SECRETS, Map.of("relay", RELAY))) {
            assertThat(rig.clusterConnections().storageService("127.13.1.2").operationMode())
                    .isEqualTo("NORMAL");
        }
        assertThat(jmxErrorFor(DOOR, with("jmx.command", "nobody")))
                .contains("not set in the server's configuration: convoy.cassandra.nodes.jmx-commands.nobody");
    }

    private static Cluster discover(Endpoint door, Map<String, String> keys) {
        Access way = AccessReader.read(door, ClusterKind.CASSANDRA, keys);
        try (CassandraRig rig =
                new CassandraRig(RingToInventoryMapper.createPlaceholder(way), SECRETS, Map.of("relay", RELAY))) {
            return new CassandraDiscovery(rig.connections()).discoverCluster(way);
        }
    }

    private static String errorFor(Endpoint door, Map<String, String> keys) {
        return String.valueOf(catchThrowable(() -> discover(door, keys)).getMessage());
    }

    private static String jmxErrorFor(Endpoint door, Map<String, String> keys) {
        Access way = AccessReader.read(door, ClusterKind.CASSANDRA, keys);
        try (CassandraRig rig = new CassandraRig(RingToInventoryMapper.createPlaceholder(way), SECRETS, Map.of())) {
            return String.valueOf(catchThrowable(() ->
                            rig.clusterConnections().storageService(door.host()).operationMode())
                    .getMessage());
        }
    }

    private static Map<String, String> with(String key, String value) {
        Map<String, String> keys = new TreeMap<>(KEYS);
        keys.put(key, value);
        return keys;
    }

    private static Map<String, String> without(String... missing) {
        Map<String, String> keys = new TreeMap<>(KEYS);
        keys.keySet().removeAll(List.of(missing));
        return keys;
    }

    private static Cluster moving(Cluster found) {
        return new CassandraCluster(
                found.profile(),
                found.datacenters(),
                found.access(),
                Optional.of(new MigrationTarget(
                        "cassandra-add-datacenter",
                        List.of(TestClusters.target(1, Optional.of("dc_old"))),
                        Optional.empty())));
    }
}
