package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.lab.cassandraclients.ClusterAdministrator;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.k8ssandra.K8ssandraLab;
import io.convoy.lab.k8ssandra.KubernetesSide;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A K8ssandra cluster with two datacenters in separate data planes moves to a new control plane and new data planes under
 * client load: with {@code -Pnightly} first there and back from each phase, then for good. The operators are simulated, or real
 * with {@code -Dconvoy.operators=DIR}.
 */
@Timeout(3000)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("kubernetes")
class K8ssandraMoveIT {

    private static final List<String> TOOL_SECRETS = List.of("shop-reaper", "shop-reaper-ui");

    private static ShopRig rig;

    @BeforeAll
    static void startEverything() throws IOException {
        // With this Reaper, JMX asks for a CQL role, which a new node does not have until system_auth is repaired.
        String reaper = "{reaper: {httpManagement: {enabled: false}}}";
        rig = ShopRig.start(
                new K8ssandraDemoCluster.Layout(List.of("dc-old", "dc-east"), List.of("west", "east"), reaper),
                ShopRig.inventoryWithTwoDatacenters()
                        .replace("      strategy:", "      keepOldData: 7d\n      strategy:")
                        .replaceAll("context: (old|new),", "context: $1, contexts: {west: $1-west, east: $1-east},"));
    }

    @AfterAll
    static void endEverything() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pause-operators",
                "apply-cluster",
                "send-roles",
                "replicate-system_auth",
                "rebuild-datacenter",
                "verify-datacenter"
            })
    @Order(1)
    @Tag("nightly")
    void theMoveIsRolledBackFromEachPhase(String step) {
        JsonNode plan = rig.awaitUnblockedPlan();
        String run = rig.startRun(plan);
        rig.convoy().awaitBegun(run, step);
        if (step.equals("apply-cluster")) {
            rig.convoy().awaitStep(run, step, seen -> seen.at("/progress/detail")
                    .asText()
                    .contains("nodes have started"));
        }
        rig.convoy().rollBack(run);

        rig.rollBackAndAssertRestored(plan);
    }

    @Test
    @Order(2)
    void theMoveCompletesAlthoughConvoyIsKilledAndAnOldPodIsLost() {
        K8ssandraLab kubernetes = rig.shop().kubernetes();
        Map<String, String> toolPasswords = readToolPasswords(kubernetes.oldSide());
        String run = rig.startRun(rig.awaitUnblockedPlan());
        TestConvoy convoy = rig.convoy();

        convoy.awaitBegun(run, "gate");
        assertThat(rig.readOldReplicas())
                .containsKeys("old-west/shop-dc-old-reaper", "old-east/shop-dc-east-reaper")
                .allSatisfy((name, replicas) ->
                        assertThat(replicas).as(name).isEqualTo(name.equals("old/k8ssandra-operator") ? 0 : 1));
        // CREATE TABLE grants permissions at EACH_QUORUM, so it fails while one of a datacenter's two nodes is down.
        rig.workload().pauseSchemaChangesDuring(() -> {
            deletePodAndAwaitReturn(kubernetes.oldSide().apiOf("east"), "shop-dc-east-r2-sts-0");
            awaitAuthQuorum();
        });
        // No client uses dc-east, whose cutover comes first.
        convoy.confirmCurrentStep(run, convoy.awaitStep(run, "gate", step -> true));
        convoy.awaitBegun(run, "cutover-2");
        convoy.cutOver(run, rig.workload());
        convoy.killAndRestartAt(run, "decommission-node");

        rig.finishAndAssertMigrated(K8ssandraMoveIT::deleteKeptVolumes);
        assertThat(listDatacenters(kubernetes.newSide().apiOf("west"))).containsExactly("dc-new");
        assertThat(listDatacenters(kubernetes.newSide().apiOf("east"))).containsExactly("dc-east2");
        assertThat(readToolPasswords(kubernetes.newSide())).isEqualTo(toolPasswords);
        assertNewOperatorHasTakenOver(kubernetes, toolPasswords.getOrDefault("shop-reaper", ""));
    }

    private static void deleteKeptVolumes() {
        assertThat(rig.shop().kubernetes().listOldSideResources())
                .hasSize(4)
                .allMatch(resource -> resource.startsWith("persistentvolumeclaims"));
        ConvoyClient client = rig.convoy().client();
        client.put("/clusters/shop/aftercare/old-data/assignment", Map.of("due", "2000-01-01"));
        client.post("/clusters/shop/aftercare/old-data/start", Map.of());
        await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> assertThat(
                        client.get("/clusters/shop/aftercare").path("items").valueStream())
                .anyMatch(item -> item.path("id").asText().equals("old-data")
                        && item.path("state").asText().equals("DONE")));
    }

    private static Map<String, String> readToolPasswords(KubernetesSide side) {
        return TOOL_SECRETS.stream()
                .collect(Collectors.toMap(name -> name, name -> read(side.apiOf("west"), LabResourceKind.SECRET, name)
                        .secretValue("password")));
    }

    private static void deletePodAndAwaitReturn(LabKubernetesClient api, String name) {
        KubernetesObject lost = read(api, LabResourceKind.POD, name);
        api.delete(LabResourceKind.POD.pathOf(lost));
        await().atMost(ShopRig.RUN_TIMEOUT).until(() -> api.get(LabResourceKind.POD.pathOf(lost))
                .map(KubernetesObject::new)
                .filter(pod -> !pod.uid().equals(lost.uid()) && pod.hasCondition("Ready"))
                .isPresent());
    }

    private static void awaitAuthQuorum() {
        try (ClusterAdministrator operator =
                ClusterAdministrator.login(rig.shop().operatorClientConfig())) {
            await().atMost(ShopRig.RUN_TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(operator::requireAuthQuorumInEachDatacenter);
        }
    }

    private static void assertNewOperatorHasTakenOver(K8ssandraLab kubernetes, String reaperPassword) {
        KubernetesObject cluster = read(kubernetes.newSide().apiOf(""), LabResourceKind.K8SSANDRA_CLUSTER, "shop");
        assertThat(cluster.status().path("error").asText()).isEqualTo("None");
        assertThat(cluster.status().path("observedGeneration").asLong()).isEqualTo(cluster.generation());
        assertThat(kubernetes.newSide().list(LabResourceKind.CASSANDRA_DATACENTER, K8ssandraLab.NAMESPACE))
                .as("the datacenter that manages the roles")
                .filteredOn(datacenter -> datacenter
                        .annotation("cassandra.datastax.com/skip-user-creation")
                        .isEmpty())
                .hasSize(1);
        try (ClusterAdministrator reaper = ClusterAdministrator.login(
                new CqlClientConfig(kubernetes.findNodeAddresses("dc-new"), "dc-new", "shop-reaper", reaperPassword))) {
            assertThat(reaper.readReplication())
                    .containsEntry("system_auth", Map.of("dc-new", 2, "dc-east2", 1))
                    .containsEntry("reaper_db", Map.of("dc-new", 2, "dc-east2", 1));
        }
    }

    private static List<String> listDatacenters(LabKubernetesClient api) {
        return api.list(LabResourceKind.CASSANDRA_DATACENTER.collectionPath()).stream()
                .map(datacenter -> new KubernetesObject(datacenter).name())
                .toList();
    }

    private static KubernetesObject read(LabKubernetesClient api, LabResourceKind kind, String name) {
        return new KubernetesObject(
                api.get(kind.objectPath(K8ssandraLab.NAMESPACE, name)).orElseThrow());
    }
}
