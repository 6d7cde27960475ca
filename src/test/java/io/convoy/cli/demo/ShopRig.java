package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.output.RunView;
import io.convoy.common.base.ByteSize;
import io.convoy.lab.cassandraclients.ClusterAdministrator;
import io.convoy.lab.cassandraclients.DataLoadSpec;
import io.convoy.lab.cassandraclients.DataLoader;
import io.convoy.lab.cassandraclients.KeyspaceLayout;
import io.convoy.lab.k8ssandra.K8ssandraLab;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestKafka;
import io.convoy.lab.nodes.TestLab;
import io.convoy.web.api.runs.RunDetail;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Runs the K8ssandra cluster of {@code inventory/demo-k8ssandra.yaml} on real API servers and nodes, with its clients
 * and a Convoy server.
 */
record ShopRig(K8ssandraDemoCluster shop, TestConvoy convoy, CassandraDemoWorkload workload) implements AutoCloseable {

    static final DemoDirectory DEMO_DIRECTORY = new DemoDirectory(TestLab.DIRECTORY);
    static final String OPERATOR_PATH =
            LabResourceKind.DEPLOYMENT.objectPath("k8ssandra-operator", "k8ssandra-operator");
    static final Duration RUN_TIMEOUT = Duration.ofMinutes(25);

    /** Starts the rig. If the API server is not installed, it fails with instructions for installing it. */
    static ShopRig start(K8ssandraDemoCluster.Layout layout, String inventory) throws IOException {
        TestLab.stopSource();
        TestKafka.deleteNodes();
        DEMO_DIRECTORY.deleteServerData();
        K8ssandraDemoCluster shop = new K8ssandraDemoCluster(TestLab.lab(), DEMO_DIRECTORY, layout);
        CompletableFuture<TestConvoy> convoyStartup = CompletableFuture.supplyAsync(
                () -> new TestConvoy(DEMO_DIRECTORY, K8ssandraDemoCluster.CLUSTER, shop.secrets()));
        shop.start();
        shop.loadData(ByteSize.parse("8MiB"));
        if (KubernetesObject.parse(layout.extraSpec()).has("reaper")) {
            loadReaperData(shop, layout.datacenters());
        }
        TestConvoy convoy = convoyStartup.join();
        convoy.importInventory(shop.completeInventory(inventory).getBytes(StandardCharsets.UTF_8));
        return new ShopRig(shop, convoy, shop.startWorkload(convoy.client()));
    }

    /** Fills Reaper's keyspace, which the operator has created and whose replication it manages. */
    private static void loadReaperData(K8ssandraDemoCluster shop, List<String> datacenters) {
        Map<String, Integer> replicationFactors =
                datacenters.stream().collect(Collectors.toMap(name -> name, name -> 2));
        KeyspaceLayout keyspace = new KeyspaceLayout.NetworkTopology("reaper_db", replicationFactors);
        DataLoader.load(
                shop.operatorClientConfig(),
                new DataLoadSpec(List.of(keyspace), ByteSize.parse("1MiB")),
                progress -> {});
    }

    static String inventory() throws IOException {
        return Files.readString(Path.of("inventory", "demo-k8ssandra.yaml"));
    }

    /** Returns the inventory with a second datacenter, {@code dc-east}, which a datacenter of one node replaces. */
    static String inventoryWithTwoDatacenters() throws IOException {
        return inventory()
                .replace(
                        "      - {name: dc-old",
                        "      - {name: dc-east, racks: [{name: r1, nodes: 1}, {name: r2, nodes: 1}]}\n      - {name: dc-old")
                .replace(
                        "        - {name: dc-new",
                        "        - {name: dc-east2, replaces: dc-east, racks: [{name: r1, nodes: 1}]}\n        - {name: dc-new");
    }

    /**
     * Plans repeatedly until there is no blocker. A client's schema change in progress blocks a plan, but only for a
     * moment.
     */
    JsonNode awaitUnblockedPlan() {
        return await().atMost(Duration.ofMinutes(3)).until(convoy::createPlan, OrdersRig::canBeApproved);
    }

    /** Approves the plan, starts a wave, and returns the id of the new run. */
    String startRun(JsonNode plan) {
        int runNumber = convoy.client()
                        .get("/runs?cluster=" + K8ssandraDemoCluster.CLUSTER)
                        .path("items")
                        .size()
                + 1;
        convoy.approvePlan(plan);
        convoy.startWave("attempt-" + runNumber);
        return convoy.awaitRunId(runNumber);
    }

    /**
     * Acts as the operator of the latest run, rolls it back at the point of no return, and asserts that the source is
     * as it was planned.
     */
    void rollBackAndAssertRestored(JsonNode plan) {
        driveRunToEnd(convoy, workload, true);
        assertOldOperatorsRun();
        assertThat(shop.kubernetes().listNewSideResources()).isEmpty();
        // The old Kubernetes operators restore the replication of Cassandra's system keyspaces.
        await().atMost(Duration.ofMinutes(3))
                .until(() -> SourceFacts.findChangedFacts(plan, convoy.createPlan()), List::isEmpty);
    }

    void finishAndAssertMigrated() {
        finishAndAssertMigrated(() -> {});
    }

    void finishAndAssertMigrated(Runnable aftercare) {
        driveRunToEnd(convoy, workload, false);
        aftercare.run();
        assertThat(shop.verifyIndependently(false)).isEmpty();
        assertOldOperatorsRun();
        assertThat(workload.verifyAndReport(false).fault()).isEmpty();
        assertThat(convoy.isAuditIntact()).isTrue();
    }

    static void driveRunToEnd(TestConvoy convoy, CassandraDemoWorkload workload, boolean rollBack) {
        DemoRunDriver runDriver =
                new DemoRunDriver(convoy.client(), K8ssandraDemoCluster.CLUSTER.value(), workload, rollBack);
        RunDetail finishedRun = await().atMost(RUN_TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> runDriver.poll(false),
                        runDetail -> runDetail.filter(RunView::isStopped).isPresent())
                .orElseThrow();
        assertThat(finishedRun.summary().state())
                .as(finishedRun.summary().reason())
                .isEqualTo(rollBack ? "ROLLED_BACK" : "SUCCEEDED");
    }

    /** Deletes a pod, and waits until its successor serves at another address. */
    void evictOldPod(String plane, String name) {
        LabKubernetesClient api = shop.kubernetes().oldSide().apiOf(plane);
        String path = LabResourceKind.POD.objectPath(K8ssandraLab.NAMESPACE, name);
        JsonNode address = api.get(path).orElseThrow().at("/status/podIP");
        // CREATE TABLE grants permissions at EACH_QUORUM, so it fails while one of a datacenter's two nodes is down.
        workload.pauseSchemaChangesDuring(() -> {
            api.delete(path);
            await().atMost(RUN_TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> api.get(path)
                    .map(KubernetesObject::new)
                    .filter(pod -> !pod.status().path("podIP").equals(address) && pod.hasCondition("Ready"))
                    .isPresent());
            try (ClusterAdministrator operator = ClusterAdministrator.login(shop.operatorClientConfig())) {
                await().atMost(RUN_TIMEOUT)
                        .ignoreExceptions()
                        .untilAsserted(operator::requireAuthQuorumInEachDatacenter);
            }
        });
    }

    /** Returns the replica count of each Deployment on the old side, by its context and name. */
    Map<String, Integer> readOldReplicas() {
        Map<String, Integer> replicas = new TreeMap<>();
        shop.kubernetes().oldSide().clusters().forEach(cluster -> cluster.api()
                .list(LabResourceKind.DEPLOYMENT.collectionPath())
                .forEach(deployment -> replicas.put(
                        cluster.context() + "/"
                                + deployment.at("/metadata/name").asText(),
                        deployment.at("/spec/replicas").asInt())));
        return replicas;
    }

    /** Returns whether the k8ssandra-operator of the old control plane is set to reconcile clusters. */
    boolean isOldControlPlaneActive() {
        KubernetesObject operator = new KubernetesObject(
                shop.kubernetes().oldApi().get(OPERATOR_PATH).orElseThrow());
        return operator.spec().path("replicas").asInt() > 0
                && operator.environmentVariable("K8SSANDRA_CONTROL_PLANE").equals(Optional.of("true"));
    }

    private void assertOldOperatorsRun() {
        assertThat(readOldReplicas()).doesNotContainValue(0);
        assertThat(isOldControlPlaneActive()).isTrue();
    }

    @Override
    public void close() {
        workload.close();
        convoy.close();
        shop.close();
        TestLab.lab().directory().nodes().stream()
                .filter(node -> node.description().cluster().equals(K8ssandraDemoCluster.CLUSTER.value()))
                .forEach(LabNode::retire);
    }
}
