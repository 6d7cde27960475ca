package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * A K8ssandra cluster moves to a new control plane and new data planes under client load. The operators are simulated, or
 * real with {@code -Dconvoy.operators=DIR}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(3000)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class K8ssandraMove {

    private static final List<String> TOOL_SECRETS = List.of("shop-reaper", "shop-reaper-ui");

    /** A data plane with its old datacenter of two nodes, and the new one. */
    record Site(String plane, String source, String target, int newNodes) {}

    static final Site WEST = new Site("west", "dc-old", "dc-new", 2);

    ShopRig rig;

    private final TriageWatch triage = new TriageWatch();
    private final String inventory;
    private final List<Site> sites;

    K8ssandraMove(String inventory, Site... sites) {
        this.inventory = inventory;
        this.sites = List.of(sites);
    }

    @BeforeAll
    void startEverything() throws IOException {
        // With this Reaper, JMX asks for a CQL role, which a new node does not have until system_auth is repaired.
        String reaper = "{reaper: {httpManagement: {enabled: false}}}";
        List<String> planes = sites.stream().map(Site::plane).toList();
        String contexts = planes.stream().map(plane -> plane + ": $1-" + plane).collect(Collectors.joining(", "));
        rig = ShopRig.start(
                new K8ssandraDemoCluster.Layout(sites.stream().map(Site::source).toList(), planes, reaper),
                inventory
                        .replace("      strategy:", "      keepOldData: 7d\n      strategy:")
                        .replaceAll("context: (old|new),", "context: $1, contexts: {" + contexts + "},"));
    }

    /** Passes the gates that precede the cutover of {@link #WEST}. */
    void passEarlierGates(String run) {}

    @AfterAll
    void endEverything() {
        triage.close();
        rig.close();
    }

    @Test
    @Order(2)
    void theMoveCompletesAlthoughConvoyIsKilled() {
        K8ssandraLab kubernetes = rig.shop().kubernetes();
        Map<String, String> toolPasswords = readToolPasswords(kubernetes.oldSide());
        String run = rig.startRun(rig.awaitUnblockedPlan());
        TestConvoy convoy = rig.convoy();

        triage.start(convoy.url());
        convoy.awaitBegun(run, "gate");
        assertThat(rig.readOldReplicas())
                .containsKeys(sites.stream()
                        .map(site -> "old-" + site.plane() + "/shop-" + site.source() + "-reaper")
                        .toArray(String[]::new))
                .allSatisfy((name, replicas) ->
                        assertThat(replicas).as(name).isEqualTo(name.equals("old/k8ssandra-operator") ? 0 : 1));
        passEarlierGates(run);
        convoy.cutOver(run, rig.workload());
        convoy.killAndRestartAt(run, "decommission-node");

        rig.finishAndAssertMigrated(this::deleteKeptVolumes);
        triage.assertNoHarmWasClaimed();
        sites.forEach(site -> assertThat(listDatacenters(kubernetes.newSide().apiOf(site.plane())))
                .containsExactly(site.target()));
        assertThat(readToolPasswords(kubernetes.newSide())).isEqualTo(toolPasswords);
        assertNewOperatorHasTakenOver(kubernetes, toolPasswords.getOrDefault("shop-reaper", ""));
    }

    private void deleteKeptVolumes() {
        assertThat(rig.shop().kubernetes().listOldSideResources())
                .hasSize(2 * sites.size())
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

    private void assertNewOperatorHasTakenOver(K8ssandraLab kubernetes, String reaperPassword) {
        KubernetesObject cluster = read(kubernetes.newSide().apiOf(""), LabResourceKind.K8SSANDRA_CLUSTER, "shop");
        assertThat(cluster.status().path("error").asText()).isEqualTo("None");
        assertThat(cluster.status().path("observedGeneration").asLong()).isEqualTo(cluster.generation());
        assertThat(kubernetes.newSide().list(LabResourceKind.CASSANDRA_DATACENTER, K8ssandraLab.NAMESPACE))
                .as("the datacenter that manages the roles")
                .filteredOn(datacenter -> datacenter
                        .annotation("cassandra.datastax.com/skip-user-creation")
                        .isEmpty())
                .hasSize(1);
        Map<String, Integer> factors = sites.stream().collect(Collectors.toMap(Site::target, Site::newNodes));
        try (ClusterAdministrator reaper = ClusterAdministrator.login(
                new CqlClientConfig(kubernetes.findNodeAddresses("dc-new"), "dc-new", "shop-reaper", reaperPassword))) {
            assertThat(reaper.readReplication())
                    .containsEntry("system_auth", factors)
                    .containsEntry("reaper_db", factors);
        }
    }

    private static List<String> listDatacenters(LabKubernetesClient api) {
        return api.list(LabResourceKind.CASSANDRA_DATACENTER.collectionPath()).stream()
                .map(datacenter -> new KubernetesObject(datacenter).name())
                .toList();
    }

    static KubernetesObject read(LabKubernetesClient api, LabResourceKind kind, String name) {
        return new KubernetesObject(
                api.get(kind.objectPath(K8ssandraLab.NAMESPACE, name)).orElseThrow());
    }
}
