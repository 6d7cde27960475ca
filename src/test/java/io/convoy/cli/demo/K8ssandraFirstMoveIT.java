package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.lab.cassandraclients.CassandraWitness;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.k8ssandra.K8ssandraLab;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.kubernetes.PodScheduler;
import io.convoy.lab.kubernetes.SocketRelay;
import io.convoy.lab.kubernetes.TestKubelet;
import io.convoy.lab.witness.WitnessReport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * A team's first move of two datacenters, with clients in both, onto a Kubernetes cluster that is not ready for it. The operators are
 * simulated, or real with {@code -Dconvoy.operators=DIR}.
 */
@Tag("nightly")
@Timeout(3600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class K8ssandraFirstMoveIT {

    /** Before version 1.24, k8ssandra-operator gives this option to every cluster with authentication. */
    private static final String JMX_LOGIN = """
        cassandra:
          config:
            cassandraYaml: {num_tokens: 16}
            jvmOptions: {additionalOptions: [-Dcassandra.jmx.remote.login.config=CassandraLogin]}
        """;

    private static final String EAST_KEYSPACE = "witness_east";
    private static final String HOLD = "/holds/cluster:shop";
    private static final int STORAGE_PORT = 7000;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private ShopRig rig;
    private TestConvoy convoy;
    private K8ssandraLab kubernetes;
    private CassandraWitness eastClient;

    @BeforeAll
    void startEverything() throws IOException {
        rig = ShopRig.start(
                new K8ssandraDemoCluster.Layout(List.of("dc-old", "dc-east"), List.of(), JMX_LOGIN), buildInventory());
        resources.push(rig);
        convoy = rig.convoy();
        kubernetes = rig.shop().kubernetes();
        kubernetes.servers().clusters().forEach(cluster -> resources.push(new TestKubelet(cluster)));
        rig.workload()
                .pauseSchemaChangesDuring(() -> CassandraWitness.createSchema(
                        rig.shop().operatorClientConfig(), EAST_KEYSPACE, Map.of("dc-old", 2, "dc-east", 2)));
        eastClient = CassandraWitness.start(rig.shop().applicationClientConfig("dc-east"), EAST_KEYSPACE, 4);
        resources.push(eastClient);
    }

    @AfterAll
    void endEverything() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    /** The only seed is an address at which nothing listens. A relay to an old node later opens its storage port. */
    @Test
    @Order(1)
    @SuppressWarnings("try")
    void aSeparateRingIsNamedAndCanBeRolledBackEvenAfterThePortOpens() throws IOException {
        String seed = LoopbackAddresses.findFreeAddress(List.of(STORAGE_PORT));
        Path template = Files.writeString(
                kubernetes.kubeconfig().resolveSibling("template.yaml"),
                "spec: {cassandra: {additionalSeeds: [" + seed + "]}}");
        importInventory(buildInventory().replace("context: new,", "context: new, template: 'file:" + template + "',"));
        JsonNode plan = rig.awaitUnblockedPlan();
        String run = rig.startRun(plan);
        awaitMessage(run, "apply-cluster", "starts a separate ring");

        InetSocketAddress oldNode =
                new InetSocketAddress(kubernetes.findNodeAddresses("dc-old").get(0), STORAGE_PORT);
        try (SocketRelay relay =
                SocketRelay.open(new InetSocketAddress(seed, STORAGE_PORT), accepted -> SocketChannel.open(oldNode))) {
            await().atMost(ShopRig.RUN_TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(convoy::readExplanation, reason -> !reason.contains("separate ring"));
            convoy.rollBack(run);
            rig.rollBackAndAssertRestored(plan);
        }
    }

    @Test
    @Order(2)
    @SuppressWarnings("SystemOut")
    void bothDatacentersMoveThroughRefusedPodsAnEvictionAndAHold() throws IOException {
        importInventory(buildInventory());
        setPodSecurity("restricted");
        assertThat(convoy.createPlan().toString())
                .contains("level 'restricted'")
                .doesNotContain("it may not");
        setPodSecurity("baseline");
        TriageWatch triage = new TriageWatch();
        resources.push(triage);
        triage.start(convoy.url());

        String run = rig.startRun(rig.awaitUnblockedPlan());
        obstructThePods(run);
        // Each wait has its own time limit, and the real operators start one pod at a time.
        convoy.awaitBegun(run, "send-roles");
        convoy.awaitBegun(run, "rebuild-datacenter");
        JsonNode atGate = awaitMessage(run, "gate", "shop-dc-east2-service.shop.svc:9042");
        List<String> conditionsWhileHealthy = triage.listConditions();
        eastClient.cutOver(rig.shop().applicationClientConfig("dc-east2"));
        convoy.confirmCurrentStep(run, atGate);
        // A datacenter of two nodes has no quorum without one of them, so its clients have moved first.
        rig.evictOldPod("", "shop-dc-east-r2-sts-0");
        convoy.awaitBegun(run, "cutover-2");
        awaitMessage(run, "gate", "shop-dc-new-service.shop.svc:9042");
        convoy.cutOver(run, rig.workload());
        holdBetweenTwoDecommissions(run);
        rig.finishAndAssertMigrated();

        System.out.println(String.join("\n", triage.listConditions()));
        for (CassandraWitness client : List.of(rig.workload().witness(), eastClient)) {
            WitnessReport report = client.stopAndReport();
            System.out.println(report.describe());
            assertThat(report.flawless()).as(report.describe()).isTrue();
            assertEveryRowIsIn("dc-new", client);
            assertEveryRowIsIn("dc-east2", client);
        }
        if (K8ssandraLab.hasRealOperators()) {
            assertThat(kubernetes.newSide().apiOf("").get("api/v1/namespaces/shop/services/shop-dc-new-service"))
                    .isPresent();
        }
        triage.assertNoHarmWasClaimed();
        assertThat(conditionsWhileHealthy).noneMatch(condition -> condition.startsWith("REQUESTS_FAILING"));
        assertThat(triage.listConditions()).noneMatch(condition -> condition.startsWith("CONVOY_CUT_OFF"));
    }

    /** The policy and the taint appear after the run's own checks. */
    private void obstructThePods(String run) {
        PodScheduler scheduler = new PodScheduler(kubernetes.newSide().apiOf(""));
        convoy.awaitBegun(run, "pause-operators");
        setPodSecurity("restricted");
        scheduler.setTaints("zone-b", "[{key: pool, effect: NoSchedule}]");
        awaitMessage(run, "apply-cluster", "violates PodSecurity");
        setPodSecurity("baseline");
        awaitMessage(run, "apply-cluster", "untolerated taint");
        scheduler.setTaints("zone-b", "[]");
    }

    private void holdBetweenTwoDecommissions(String run) {
        convoy.awaitBegun(run, "decommission-node");
        convoy.client().put(HOLD, Map.of("reason", "a sale"));
        await().atMost(ShopRig.RUN_TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> countCassOperators("/status/readyReplicas") == 1
                        && convoy.client()
                                .get("/runs/" + run)
                                .path("reason")
                                .asText()
                                .contains("a sale"));
        assertThat(convoy.client()
                        .get("/runs/" + run)
                        .path("steps")
                        .valueStream()
                        .filter(step -> TestConvoy.isStepOfKind("decommission-node", step))
                        .map(step -> step.path("status").asText()))
                .contains("DONE", "PENDING");
        convoy.client().delete(HOLD);
        await().atMost(ShopRig.RUN_TIMEOUT).until(() -> countCassOperators("/spec/replicas") == 0);
    }

    private int countCassOperators(String field) {
        return kubernetes.oldApi().list(LabResourceKind.DEPLOYMENT.collectionPath()).stream()
                .filter(deployment -> new KubernetesObject(deployment).name().contains("cass-operator"))
                .mapToInt(deployment -> deployment.at(field).asInt())
                .sum();
    }

    private void assertEveryRowIsIn(String datacenter, CassandraWitness client) {
        assertThat(client.countMissingByNode(rig.shop().applicationClientConfig(datacenter), client.acknowledgedRows())
                        .values())
                .as(datacenter)
                .containsExactly(0L, 0L);
    }

    private JsonNode awaitMessage(String run, String kind, String text) {
        return convoy.awaitStep(
                run, kind, step -> step.path("progress").toString().contains(text));
    }

    private void setPodSecurity(String level) {
        kubernetes
                .newSide()
                .apiOf("")
                .mergePatch(
                        LabResourceKind.NAMESPACE.clusterScopedPath(K8ssandraLab.NAMESPACE),
                        KubernetesObject.parse(
                                "metadata: {labels: {pod-security.kubernetes.io/enforce: " + level + "}}"));
    }

    private void importInventory(String inventory) {
        convoy.importInventory(rig.shop().completeInventory(inventory).getBytes(StandardCharsets.UTF_8));
    }

    private static String buildInventory() throws IOException {
        return ShopRig.inventoryWithTwoDatacenters()
                .replace("[{name: r1, nodes: 1}]", "[{name: r1, nodes: 1}, {name: r2, nodes: 1}]")
                .replaceFirst("access:\n", "access:\n      jmx: {command: port-forward}\n");
    }
}
