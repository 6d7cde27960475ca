package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.ByteSize;
import io.convoy.lab.kafkaclients.KafkaTools;
import io.convoy.lab.kafkaclients.KafkaWitness;
import io.convoy.lab.kafkaclients.TopicLoadSpec;
import io.convoy.lab.kafkaclients.TopicLoader;
import io.convoy.lab.kafkaclients.WitnessedRecords;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.TestKafka;
import io.convoy.lab.nodes.TestLab;
import io.convoy.web.console.PageCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A real Kafka cluster with a static quorum is moved by a whole Convoy, from the inventory file on, which is killed meanwhile. A second run finishes the move. */
@Timeout(900)
@Tag("nightly")
class KilledConvoyKafkaIT {

    // The server's lab is the test's, target/lab.
    private static final DemoDirectory PLACE = new DemoDirectory(TestLab.DIRECTORY);
    private static final String BEFORE = TestKafka.SOURCE.bootstrapServers();

    private static TestConvoy convoy;
    private static KafkaWitness witness;

    @BeforeAll
    static void startClusterConvoyAndClients() throws Exception {
        TestLab.stopSource();
        TestKafka.deleteNodes();
        TestKafka.startSourceWithStaticQuorum();
        TopicLoader.load(BEFORE, new TopicLoadSpec("load", 2, 6, ByteSize.parse("24MiB")));
        KafkaWitness.createTopic(BEFORE, 3);
        PLACE.deleteServerData();
        convoy = new TestConvoy(PLACE, TestKafka.SOURCE.cluster(), Map.of());
        convoy.importInventory(Path.of("inventory", "demo-kafka.yaml"));
        witness = KafkaWitness.start(BEFORE, 50);
    }

    @AfterAll
    static void endEverything() {
        witness.close();
        convoy.close();
        TestKafka.deleteNodes();
    }

    @Test
    void theMoveContinuesWithoutRecordLossAfterConvoyIsKilled() throws IOException {
        convoy.approvePlan(convoy.createPlan());
        convoy.startWave("kafka");
        String first = convoy.awaitRunId(1);
        convoy.confirmNewBrokers(first);
        convoy.awaitStep(
                first, "move-partitions", step -> step.at("/progress/fraction").asDouble() > 0.1);
        convoy.kill();
        convoy.restart();
        JsonNode abandoned = convoy.awaitStep(first, "leave-clients", step -> true);
        assertThat(abandoned.path("steps").findValuesAsText("kind")).contains("upgrade-quorum");
        String run = convoy.abandonAndPlanAgain(first);
        convoy.confirmNewBrokers(run);

        convoy.awaitStep(run, "leave-clients", step -> detail(step).contains("consumer-witness-"));
        witness.cutOver(TestKafka.DESTINATION.bootstrapServers());
        JsonNode left =
                convoy.awaitStep(run, "leave-clients", step -> !detail(step).contains("since before"));
        convoy.confirmCurrentStep(run, left);
        convoy.confirmCurrentStep(run, convoy.awaitStep(run, "point-of-no-return", step -> true));
        JsonNode end = convoy.awaitEnd(run);

        assertThat(end.path("state").asText()).isEqualTo("SUCCEEDED");
        assertThat(TestConvoy.streamItems(end.path("steps"))
                        .map(step -> step.path("kind").asText()))
                .contains("move-controllers");
        assertThat(convoy.isAuditIntact()).isTrue();
        await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> assertThat(
                        TestConvoy.streamItems(convoy.readStatus().path("nodes"))
                                .map(node -> node.path("lifecycle").asText()))
                .containsExactlyInAnyOrder("DELETED", "DELETED", "DELETED", "RUNNING", "RUNNING", "RUNNING"));
        KafkaTools tools = KafkaTools.of(KafkaLayout.DEFAULT_VERSION, TestKafka.DESTINATION.bootstrapServers());
        assertThat(tools.findMigrationLeftovers(List.of(4, 5, 6))).isEmpty();
        assertThat(tools.listQuorumVoters()).isEqualTo("4,5,6");
        WitnessedRecords.assertFlawless(witness);
        PageCheck.checkPages(
                convoy.client().resolveUrl("/"),
                Map.of(
                        "real-plan",
                        "/ui/clusters/payments/plans/latest",
                        "real-run",
                        "/ui/runs/" + run,
                        "real-cluster",
                        "/ui/clusters/payments",
                        "real-evidence",
                        "/ui/clusters/payments/evidence"));
    }

    private static String detail(JsonNode step) {
        return step.at("/progress/detail").asText();
    }
}
