package io.convoy.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.base.ByteSize;
import io.convoy.cli.output.RunView;
import io.convoy.lab.kubernetes.KubernetesApi;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestKafka;
import io.convoy.lab.nodes.TestLab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * A K8ssandra cluster of two datacenters of real Cassandra nodes moves from one real Kubernetes API server to another: first up to the point of no return
 * and back ({@code -Pnightly}), then for good, with a Convoy that is killed meanwhile, three times. Fails where there is no API server, and says how to get one.
 */
@Timeout(1800)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class K8ssandraMoveIT {

    private static final DemoPlace PLACE = new DemoPlace(Path.of("target").toAbsolutePath());
    private static final Duration LONGEST = Duration.ofMinutes(15);

    private static final String EAST = "      - {name: dc-east, racks: [{name: r1, nodes: 1}, {name: r2, nodes: 1}]}\n";
    private static final String NEW_EAST =
            "        - {name: dc-east2, replaces: dc-east, racks: [{name: r1, nodes: 1}]}\n";

    private static DemoShop shop;
    private static TestConvoy convoy;
    private static DemoUsers users;

    @BeforeAll
    static void startEverything() throws Exception {
        TestLab.rest();
        TestKafka.discard();
        PLACE.forgetServer();
        shop = new DemoShop(TestLab.lab(), PLACE, List.of("dc-old", "dc-east"));
        shop.start();
        shop.fill(ByteSize.parse("8MiB"));
        convoy = new TestConvoy(PLACE, DemoShop.CLUSTER, shop.secrets());
        String inventory = Files.readString(Path.of("inventory", "demo-k8ssandra.yaml"))
                .replace("      - {name: dc-old", EAST + "      - {name: dc-old")
                .replace("        - {name: dc-new", NEW_EAST + "        - {name: dc-new");
        convoy.importInventory(shop.completed(inventory).getBytes(UTF_8));
        users = shop.use(convoy.client());
    }

    @AfterAll
    static void endEverything() {
        users.close();
        convoy.close();
        shop.close();
        TestLab.lab().directory().nodes().stream()
                .filter(node -> node.description().cluster().equals(DemoShop.CLUSTER.value()))
                .forEach(LabNode::retire);
    }

    @Test
    @Order(1)
    @Tag("nightly")
    void itMovesBackAsItCame() {
        JsonNode plan = unblockedPlan();
        convoy.approve(plan);
        convoy.startWave("there-and-back");
        convoy.run(1);

        assertThat(followed(true).path("state").asText()).isEqualTo("ROLLED_BACK");
        assertThat(operatorsOfTheOldSide()).containsOnly(1);
        assertThat(shop.kubernetes().leftOnTheNewSide()).isEmpty();
        // The old operators put Cassandra's own keyspaces back as they want them.
        await().atMost(LONGEST)
                .until(convoy::plan, found -> SourceFacts.changed(plan, found).isEmpty());
    }

    @Test
    @Order(2)
    void itMovesForGoodThoughConvoyIsKilled() {
        int runs = convoy.client()
                .get("/runs?cluster=" + DemoShop.CLUSTER)
                .path("items")
                .size();
        convoy.approve(unblockedPlan());
        convoy.startWave("for-good");
        String run = convoy.run(runs + 1);
        for (String step : List.of("pause-operators", "apply-cluster", "rebuild-datacenter")) {
            convoy.awaitBegun(run, step);
            convoy.kill();
            convoy.startAgain();
        }

        assertThat(followed(false).path("state").asText()).isEqualTo("SUCCEEDED");
        assertThat(shop.independentLook(false)).isEmpty();
        assertThat(operatorsOfTheOldSide()).containsOnly(1);
        assertThat(users.verdict(false).fault()).isEmpty();
        assertThat(convoy.auditIsIntact()).isTrue();
    }

    /** A job that changes the schema just now is in the way of a plan, and gone a moment later. */
    private static JsonNode unblockedPlan() {
        return await().atMost(LONGEST).until(convoy::plan, OrdersRig::canBeApproved);
    }

    private static JsonNode followed(boolean rollBack) {
        DemoRun run = new DemoRun(convoy.client(), DemoShop.CLUSTER.value(), users, rollBack);
        return await().atMost(LONGEST)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> run.look(false), seen -> seen.filter(RunView::stands)
                        .isPresent())
                .map(K8ssandraMoveIT::needingNobody)
                .orElseThrow();
    }

    private static JsonNode needingNobody(JsonNode run) {
        assertThat(RunView.ended(run)).as(run.path("reason").asText()).isTrue();
        return run;
    }

    private static List<Integer> operatorsOfTheOldSide() {
        KubernetesApi old = shop.kubernetes().old();
        return old.list(ResourceKind.DEPLOYMENT.everywhere()).stream()
                .map(KubernetesObject::new)
                .map(operator -> operator.spec().path("replicas").asInt())
                .toList();
    }
}
