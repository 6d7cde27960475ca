package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.cassandraclients.ClusterAdministrator;
import io.convoy.lab.k8ssandra.K8ssandraLab;
import io.convoy.lab.kubernetes.KubernetesLab;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.TestKubelet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** A K8ssandra cluster of two datacenters moves to the point of no return and back, then in its operator's own way while all goes wrong. */
@Tag("nightly")
@Timeout(2400)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class K8ssandraTroubleIT {

    private static ShopRig rig;

    @BeforeAll
    static void startEverything() throws IOException {
        rig = ShopRig.start(
                new K8ssandraDemoCluster.Layout(List.of("dc-old", "dc-east"), List.of(), "{reaper: {}}"),
                ShopRig.inventoryWithTwoDatacenters());
    }

    @AfterAll
    static void endEverything() {
        rig.close();
    }

    @Test
    @Order(1)
    void theMoveIsRolledBackFromTheCutoverWithJmxThroughTheApiServers() throws IOException {
        KubernetesLab servers = rig.shop().kubernetes().servers();
        String forwarded = ShopRig.inventoryWithTwoDatacenters()
                .replaceFirst("access:\n", "access:\n      jmx: {command: port-forward}\n");
        rig.convoy().importInventory(rig.shop().completeInventory(forwarded).getBytes(StandardCharsets.UTF_8));
        try (TestKubelet old = new TestKubelet(servers.oldCluster());
                TestKubelet fresh = new TestKubelet(servers.newCluster())) {
            JsonNode plan = rig.awaitUnblockedPlan();
            rig.convoy().awaitBegun(rig.startRun(plan), "verify-datacenter");
            assertThat(List.of(old.openConnections(), fresh.openConnections())).doesNotContain(0);

            rig.rollBackAndAssertRestored(plan);
        }
    }

    @Test
    @Order(2)
    @DisabledIfSystemProperty(
            named = "convoy.operators",
            matches = ".+",
            disabledReason = "Only the simulated Management API can be made to fail a rebuild")
    void theMoveCompletesDespiteConvoyCrashesPodFailuresAndKubernetesOutages() throws IOException {
        TestConvoy convoy = rig.convoy();
        K8ssandraLab kubernetes = rig.shop().kubernetes();
        String standard =
                ShopRig.inventoryWithTwoDatacenters().replace("context: new,", "context: new, rebuild: standard,");
        convoy.importInventory(rig.shop().completeInventory(standard).getBytes(StandardCharsets.UTF_8));
        String run = rig.startRun(rig.awaitUnblockedPlan());

        convoy.killAndRestartAt(run, "pause-operators");
        convoy.killAndRestartAt(run, "apply-cluster");
        isAwayForTwoMinutes(kubernetes.servers().newCluster(), run);
        convoy.awaitBegun(run, "join-datacenter");
        kubernetes.failNextRebuildOf("shop-dc-east2-r1-sts-0");
        kubernetes.failNextRebuildOf("shop-dc-new-r2-sts-0");
        // Killed before it has noted the job that fails, Convoy would ask for another one and never hear of the first.
        convoy.awaitFailure(run, "rebuild-pods");
        convoy.killAndRestartAt(run, "rebuild-pods");
        convoy.killAndRestartAt(run, "replicate-shop-2");
        convoy.killAndRestartAt(run, "rebuild-dc-new");
        convoy.awaitBegun(run, "gate");
        resumeOperatorFromOutside(kubernetes.oldApi(), run);
        rig.workload().cutOver();
        assertThat(convoy.finishKilledInEachPhase(run, Map.of())).contains("cutover", "retirement");

        rig.finishAndAssertMigrated();
        assertThat(convoy.client().get("/runs/" + run).toString())
                .contains("The rebuild failed on shop-dc-east2-r1-sts-0")
                .contains("The rebuild from dc-east2 is complete on shop-dc-new-r1-sts-0, shop-dc-new-r2-sts-0")
                .contains("The Helm release k8ssandra-operator/k8ssandra-operator is left");
    }

    private static void isAwayForTwoMinutes(LabKubernetesCluster cluster, String run) {
        cluster.stop();
        await().atMost(Duration.ofMinutes(5))
                .during(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(2))
                .until(
                        () -> rig.convoy().client().get("/runs/" + run),
                        seen -> !TestConvoy.isStopped(seen)
                                && seen.toString().contains("(context new) does not answer"));
        cluster.start();
    }

    /** Either the monitor reports it first, in the log, or the run does, which then needs an operator. */
    private static void resumeOperatorFromOutside(LabKubernetesClient old, String run) {
        try (ClusterAdministrator administrator =
                ClusterAdministrator.login(rig.shop().operatorClientConfig())) {
            Map<String, Map<String, Integer>> replication = administrator.readReplication();
            resumeUntilPausedAgain(old);
            restoreReplication(administrator, replication);
        }
        if (TestConvoy.isStopped(rig.convoy().client().get("/runs/" + run))) {
            rig.convoy().client().post("/runs/" + run + "/retry", Map.of());
        }
    }

    /** The operator may have had the time to remove the new datacenters from the keyspaces that it manages. */
    private static void restoreReplication(
            ClusterAdministrator administrator, Map<String, Map<String, Integer>> wanted) {
        await().atMost(Duration.ofMinutes(5))
                .during(Duration.ofSeconds(20))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    Map<String, Map<String, Integer>> found = administrator.readReplication();
                    wanted.forEach((keyspace, factors) -> {
                        if (!factors.equals(found.get(keyspace))) {
                            administrator.setReplication(keyspace, factors);
                        }
                    });
                    return found.equals(wanted);
                });
    }

    private static void resumeUntilPausedAgain(LabKubernetesClient old) {
        ObjectNode operator = old.get(ShopRig.OPERATOR_PATH).orElseThrow();
        operator.withObject("/spec").put("replicas", 1);
        operator.withObject("/spec/template/spec/containers/0/env/0").put("value", "true");
        old.replace(ShopRig.OPERATOR_PATH, operator);
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            assertThat(rig.isOldControlPlaneActive()).isFalse();
            assertThat(ShopRig.DEMO_DIRECTORY.serverLog()).content().contains("is moving, and is paused again");
        });
    }
}
