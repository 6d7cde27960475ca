package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.lab.cassandraclients.CassandraWitness;
import io.convoy.lab.cassandraclients.ClusterAdministrator;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.DataLoadSpec;
import io.convoy.lab.cassandraclients.DataLoader;
import io.convoy.lab.cassandraclients.KeyspaceLayout;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TableDropper;
import io.convoy.lab.k8ssandra.K8ssandraLab;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestKafka;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.servers.TestClusterSettings;
import io.convoy.migration.provision.NodeOrder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cassandra on machines moves into K8ssandra under client load, and Helm takes the result over. The operators are
 * simulated, or real with {@code -Dconvoy.operators=DIR}. {@code helm} 4 must be on the PATH.
 */
@Tag("nightly")
@Timeout(3600)
class MachinesToK8ssandraIT {

    private static final ClusterName CLUSTER = K8ssandraDemoCluster.CLUSTER;
    private static final List<String> MACHINES = List.of("127.157.1.1", "127.157.1.2");
    private static final CqlClientConfig OPERATOR = LabAccounts.operatorLogin(MACHINES, "dc_old");
    private static final Path DIRECTORY =
            ShopRig.DEMO_DIRECTORY.directory().resolve("kubernetes").toAbsolutePath();

    private static final String INVENTORY = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: machines
            defaults: {environment: development, provider: lab, region: loopback}
            clusters:
              - name: shop
                kind: cassandra
                version: 5.0.9
                datacenters:
                  - name: dc_old
                    nodes: [{name: shop-1, address: 127.157.1.1, rack: r1}, {name: shop-2, address: 127.157.1.2, rack: r2}]
                access: {contactPoints: ["127.157.1.1:9042"], credentials: "env:SHOP_CQL"}
                target:
                  strategy: k8ssandra-new-cluster
                  access:
                    kubernetes: {kubeconfig: "file:%s", template: "file:%s", context: new, namespace: shop, cluster: shop}
                  datacenters:
                    - {name: dc-new, replaces: dc_old, racks: [{name: r1, nodes: 1}, {name: r2, nodes: 1}]}
            """;

    private static final String TEMPLATE = """
            metadata:
              labels: {app.kubernetes.io/managed-by: Helm, team: shop}
              annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop, helm.sh/resource-policy: keep}
            spec:
              cassandra:
                config: {jvmOptions: {heapSize: 256Mi}}
                racks:
                  - {name: r1, nodeAffinityLabels: {topology.kubernetes.io/zone: zone-a}}
                  - {name: r2, nodeAffinityLabels: {topology.kubernetes.io/zone: zone-b}}
                storageConfig:
                  cassandraDataVolumeClaimSpec: {storageClassName: standard, resources: {requests: {storage: 5Gi}}}
            """;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private K8ssandraLab kubernetes;
    private TestConvoy convoy;
    private CassandraDemoWorkload workload;

    @BeforeEach
    void startEverything() throws IOException {
        TestLab.stopSource();
        TestKafka.deleteNodes();
        ShopRig.DEMO_DIRECTORY.deleteServerData();
        resources.push(() -> listNodes().forEach(LabNode::retire));
        CompletableFuture<Void> machines = CompletableFuture.runAsync(MachinesToK8ssandraIT::startMachines);
        kubernetes = K8ssandraLab.startNewSide(DIRECTORY, TestLab.lab());
        resources.push(kubernetes);
        convoy = new TestConvoy(
                ShopRig.DEMO_DIRECTORY,
                CLUSTER,
                Map.of(
                        "SHOP_CQL",
                        OrdersDemoCluster.operatorSecret(),
                        "CONVOY_SECRETS_DIRECTORIES",
                        DIRECTORY.toString(),
                        "CONVOY_CASSANDRA_TOOLS_CLIENTS",
                        LabAccounts.OPERATOR,
                        "CONVOY_CASSANDRA_PASSWORD",
                        OrdersDemoCluster.randomPassword()));
        resources.push(convoy);
        Path template = Files.writeString(DIRECTORY.resolve("template.yaml"), TEMPLATE);
        convoy.importInventory(
                INVENTORY.formatted(kubernetes.kubeconfig(), template).getBytes(StandardCharsets.UTF_8));
        machines.join();
        workload = CassandraDemoWorkload.start(
                convoy.client(),
                CLUSTER,
                LabAccounts.applicationLogin(MACHINES, "dc_old"),
                () -> LabAccounts.applicationLogin(kubernetes.findNodeAddresses("dc-new"), "dc-new"));
        resources.push(workload);
    }

    private static void startMachines() {
        Map<String, String> settings = TestClusterSettings.of(CLUSTER.value(), MACHINES);
        // The run stops unless the pods have this value, which they can get only from the manifest.
        settings.put("tombstone_failure_threshold", "123456");
        TestLab.lab().directory().setMachineImage(CLUSTER, LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS);
        LabCluster cluster = TestLab.lab()
                .defineCassandraCluster(
                        CLUSTER,
                        Stream.of(1, 2)
                                .map(number -> new NodeOrder(
                                        CLUSTER,
                                        "shop-" + number,
                                        new NodeOrder.Placement("dc_old", "r" + number, Optional.empty()),
                                        Optional.of(MACHINES.get(number - 1)),
                                        "cassandra",
                                        LabCluster.DEFAULT_VERSION,
                                        settings))
                                .toList());
        cluster.start();
        LabAccounts.createRoles(OPERATOR);
        DataLoader.load(
                OPERATOR,
                new DataLoadSpec(List.of(KeyspaceLayout.inDatacenter("shop", "dc_old", 2)), ByteSize.parse("2MiB")),
                progress -> {});
        CassandraWitness.createSchema(OPERATOR, Map.of("dc_old", 2));
        TableDropper.createSchema(OPERATOR, KeyspaceLayout.inDatacenter(TableDropper.KEYSPACE, "dc_old", 2));
    }

    @AfterEach
    void endEverything() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    void theMoveSurvivesARollbackAndAKillAndHelmTakesItOver(@TempDir Path helmHome) throws Exception {
        storeSuperuser("wrong");
        assertThat(convoy.createPlan().toString()).contains("Its login does not work in the ring");
        storeSuperuser(OPERATOR.password());

        String firstRun = startRun(1);
        convoy.awaitBegun(firstRun, "rebuild-datacenter");
        convoy.rollBack(firstRun);
        ShopRig.driveRunToEnd(convoy, workload, true);
        assertThat(kubernetes.listNewSideResources()).isEmpty();
        assertReplicatedOnlyTo(OPERATOR);

        String run = startRun(2);
        convoy.cutOver(run, workload);
        convoy.killAndRestartAt(run, "decommission-node");
        ShopRig.driveRunToEnd(convoy, workload, false);
        assertThat(listNodes().map(LabNode::address)).hasSize(2).doesNotContainAnyElementsOf(MACHINES);
        assertReplicatedOnlyTo(LabAccounts.operatorLogin(kubernetes.findNodeAddresses("dc-new"), "dc-new"));
        DemoWorkload.WorkloadResult clients = workload.verifyAndReport(false);
        System.out.println(clients);

        assertAll(() -> assertThat(clients.fault()).isEmpty(), () -> assertHelmTakesOver(helmHome), () -> assertThat(
                        convoy.isAuditIntact())
                .isTrue());
    }

    private void assertHelmTakesOver(Path helmHome) throws IOException, InterruptedException {
        String exported = awaitHandover(item -> !item.path("evidence").isEmpty())
                .path("evidence")
                .valueStream()
                .map(JsonNode::asText)
                .collect(Collectors.joining("\n"));
        KubernetesObject before = readCluster();
        assertThat(before.label("team")).contains("shop");
        assertThat(exported).doesNotContain("dc_old", MACHINES.get(0));

        // The first call adopts the resource, and the second is an upgrade of the release.
        for (int revision = 1; revision <= 2; revision++) {
            upgradeRelease(helmHome, exported);
            KubernetesObject after = readCluster();
            assertThat(after.spec()).isEqualTo(before.spec());
            assertThat(after.generation()).isEqualTo(before.generation());
            assertThat(after.uid()).isEqualTo(before.uid());
        }
        convoy.client().post("/clusters/shop/aftercare/handover/start", Map.of());
        awaitHandover(item -> item.path("state").asText().equals("DONE"));

        // This would be a conflict if Convoy still owned the field.
        upgradeRelease(helmHome, exported.replace("123456", "200000"));
        assertThat(readCluster()
                        .spec()
                        .at("/cassandra/config/cassandraYaml/tombstone_failure_threshold")
                        .asInt())
                .isEqualTo(200_000);
    }

    private void upgradeRelease(Path home, String manifest) throws IOException, InterruptedException {
        Files.writeString(
                Files.createDirectories(home.resolve("chart/templates")).resolve("cluster.yaml"), manifest);
        Files.writeString(home.resolve("chart/Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        Files.writeString(
                home.resolve("kubeconfig"), kubernetes.newSide().controlPlane().formatAdministratorKubeconfig("new"));
        ProcessBuilder command = new ProcessBuilder(
                        "helm",
                        "upgrade",
                        "--install",
                        "shop",
                        "./chart",
                        "--namespace=shop",
                        "--kubeconfig=kubeconfig",
                        "--kube-context=new")
                .directory(home.toFile())
                .redirectErrorStream(true);
        command.environment().clear();
        command.environment().put("HOME", home.toString());
        Process helm = command.start();
        String output = new String(helm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(helm.waitFor()).as(output).isZero();
    }

    private JsonNode awaitHandover(Predicate<JsonNode> condition) {
        return await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .until(
                        () -> convoy.client()
                                .get("/clusters/shop/aftercare")
                                .path("items")
                                .valueStream()
                                .filter(item -> item.path("id").asText().equals("handover"))
                                .findFirst()
                                .orElseThrow(),
                        condition);
    }

    private String startRun(int number) {
        // A client's schema change blocks a plan for a moment.
        convoy.approvePlan(await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .until(convoy::createPlan, OrdersRig::canBeApproved));
        convoy.startWave("attempt-" + number);
        return convoy.awaitRunId(number);
    }

    private void storeSuperuser(String password) {
        ObjectNode secret = KubernetesObject.parse("{apiVersion: v1, kind: Secret, metadata: {name: shop-superuser}}");
        secret.putObject("stringData").put("username", OPERATOR.user()).put("password", password);
        kubernetes
                .newSide()
                .apiOf("")
                .apply(LabResourceKind.SECRET.objectPath(K8ssandraLab.NAMESPACE, "shop-superuser"), "the-team", secret);
    }

    private static void assertReplicatedOnlyTo(CqlClientConfig login) {
        try (ClusterAdministrator administrator = ClusterAdministrator.login(login)) {
            var replication = administrator.readReplication();
            for (String keyspace : List.of("shop", "system_auth", "system_distributed", "system_traces")) {
                assertThat(replication.get(keyspace)).as(keyspace).containsOnlyKeys(login.localDatacenter());
            }
        }
    }

    private KubernetesObject readCluster() {
        return K8ssandraMove.read(kubernetes.newSide().apiOf(""), LabResourceKind.K8SSANDRA_CLUSTER, "shop");
    }

    private static Stream<LabNode> listNodes() {
        return TestLab.lab().directory().nodes().stream()
                .filter(node -> node.description().cluster().equals(CLUSTER.value()));
    }
}
