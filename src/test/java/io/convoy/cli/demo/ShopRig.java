package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.api.runs.RunDetail;
import io.convoy.base.ByteSize;
import io.convoy.cli.output.RunView;
import io.convoy.lab.cassandraclients.DataLoader;
import io.convoy.lab.cassandraclients.KeyspaceLayout;
import io.convoy.lab.cassandraclients.DataLoadSpec;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestKafka;
import io.convoy.lab.nodes.TestLab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Runs the K8ssandra cluster of {@code inventory/demo-k8ssandra.yaml} on real API servers and nodes, with its clients
 * and a Convoy server.
 */
record ShopRig(K8ssandraDemoCluster shop, TestConvoy convoy, DemoWorkload users) implements AutoCloseable {

    static final DemoDirectory PLACE = new DemoDirectory(TestLab.DIRECTORY);
    static final Duration LONGEST = Duration.ofMinutes(15);

    /** Starts the rig. If the API server is not installed, it fails with instructions for installing it. */
    static ShopRig start(List<String> datacenters, String inventory) throws IOException {
        TestLab.rest();
        TestKafka.discard();
        PLACE.deleteServerData();
        K8ssandraDemoCluster shop = new K8ssandraDemoCluster(TestLab.lab(), PLACE, datacenters);
        CompletableFuture<TestConvoy> starting =
                CompletableFuture.supplyAsync(() -> new TestConvoy(PLACE, K8ssandraDemoCluster.CLUSTER, shop.secrets()));
        shop.start();
        shop.loadData(ByteSize.parse("8MiB"));
        addReaper(shop, datacenters);
        TestConvoy convoy = starting.join();
        convoy.importInventory(shop.completeInventory(inventory).getBytes(StandardCharsets.UTF_8));
        return new ShopRig(shop, convoy, shop.startWorkload(convoy.client()));
    }

    /** Adds Reaper, whose keyspace is one more for which the Kubernetes operators manage the replication. */
    private static void addReaper(K8ssandraDemoCluster shop, List<String> datacenters) {
        Map<String, Integer> everywhere = datacenters.stream().collect(Collectors.toMap(name -> name, name -> 2));
        KeyspaceLayout keyspace = new KeyspaceLayout.NetworkTopology("reaper_db", everywhere);
        DataLoader.load(shop.operatorRoute(), new DataLoadSpec(List.of(keyspace), ByteSize.parse("1MiB")), progress -> {});
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.withObject("/spec/reaper");
        shop.kubernetes().oldApi().mergePatch(LabResourceKind.K8SSANDRA_CLUSTER.objectPath("shop", "shop"), change);
    }

    static String inventory() throws IOException {
        return Files.readString(Path.of("inventory", "demo-k8ssandra.yaml"));
    }

    /**
     * Plans repeatedly until there is no blocker. A client's schema change in progress blocks a plan, but only for a
     * moment.
     */
    JsonNode unblockedPlan() {
        return await().atMost(Duration.ofMinutes(3)).until(convoy::plan, OrdersRig::canBeApproved);
    }

    /** Approves the plan, starts a wave, and returns the id of the new run. */
    String begin(JsonNode plan) {
        int number = convoy.client()
                        .get("/runs?cluster=" + K8ssandraDemoCluster.CLUSTER)
                        .path("items")
                        .size()
                + 1;
        convoy.approve(plan);
        convoy.startWave("attempt-" + number);
        return convoy.run(number);
    }

    /**
     * Acts as the operator of the latest run, rolls it back at the point of no return, and asserts that the source is
     * as it was planned.
     */
    void endsAsItBegan(JsonNode plan) {
        follow(true, "ROLLED_BACK");
        assertThat(oldOperators()).containsOnly(1);
        assertThat(shop.kubernetes().listNewSideResources()).isEmpty();
        // The old Kubernetes operators restore the replication of Cassandra's system keyspaces.
        await().atMost(Duration.ofMinutes(3)).until(() -> SourceFacts.findChangedFacts(plan, convoy.plan()), List::isEmpty);
    }

    void endsOnTheNewSide() {
        follow(false, "SUCCEEDED");
        assertThat(shop.verifyIndependently(false)).isEmpty();
        assertThat(oldOperators()).containsOnly(1);
        assertThat(users.verifyAndReport(false).fault()).isEmpty();
        assertThat(convoy.auditIsIntact()).isTrue();
    }

    private void follow(boolean rollBack, String state) {
        DemoRunDriver run = new DemoRunDriver(convoy.client(), K8ssandraDemoCluster.CLUSTER.value(), users, rollBack);
        RunDetail end = await().atMost(LONGEST)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> run.poll(false), seen -> seen.filter(RunView::isStopped)
                        .isPresent())
                .orElseThrow();
        assertThat(end.summary().state()).as(end.summary().reason()).isEqualTo(state);
    }

    /** Returns the replica count of each operator deployment in the old Kubernetes cluster. */
    List<Integer> oldOperators() {
        return shop.kubernetes().oldApi().list(LabResourceKind.DEPLOYMENT.collectionPath()).stream()
                .map(operator -> operator.at("/spec/replicas").asInt())
                .toList();
    }

    @Override
    public void close() {
        users.close();
        convoy.close();
        shop.close();
        TestLab.lab().directory().nodes().stream()
                .filter(node -> node.description().cluster().equals(K8ssandraDemoCluster.CLUSTER.value()))
                .forEach(LabNode::retire);
    }
}
