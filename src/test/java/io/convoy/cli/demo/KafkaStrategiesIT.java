package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.lab.kafkaclients.KafkaWitness;
import io.convoy.lab.kafkaclients.KafkaWitnessReport;
import io.convoy.lab.kafkaclients.PairWitness;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.nodes.ZooKeeperLayout;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.ControllerIdNotRegisteredException;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A whole Convoy takes a real cluster through each strategy while clients use it, and is killed in each phase. */
@Tag("nightly")
@Timeout(1800)
class KafkaStrategiesIT {

    private static final DemoDirectory PLACE = new DemoDirectory(TestLab.DIRECTORY);
    private static final KafkaLayout OLD =
            KafkaLayout.newCluster("trips", "old", "127.33.1", 1).withSettings(ClicksAndViews.SINGLE_BROKER_SETTINGS);
    private static final String BEFORE = OLD.bootstrapServers();
    private static final String AFTER = "127.33.2.1:9092";
    private static final String SUPERUSER = "super:never-to-be-seen";
    private static final String KRAFT = "{mode: kraft}";
    private static final String INVENTORY = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: strategies
            defaults: {environment: development, provider: lab, region: loopback}
            clusters:
              - name: trips
                kind: kafka
                version: %s
                metadata: %s
                datacenters: [{name: old, nodes: [{name: old-1, address: 127.33.1.1, rack: old-r1}]}]
                access: {contactPoints: ["127.33.1.1:9092"]}
                target: {%s, clientsQuiet: 10s, datacenters: [{name: new, replaces: old, nodes: [{name: new-1, address: 127.33.2.1, rack: new-r1}]}]}
            """;

    private final TriageWatch triage = new TriageWatch();
    private TestConvoy convoy;

    @BeforeEach
    void startConvoy() {
        TestLab.stopSource();
        discard();
        PLACE.deleteServerData();
        convoy = new TestConvoy(PLACE, OLD.cluster(), Map.of("TRIPS_ZOOKEEPER", SUPERUSER));
    }

    @AfterEach
    void endEverything() {
        triage.close();
        convoy.close();
        discard();
    }

    private static void discard() {
        TestLab.lab().directory().nodes().stream()
                .filter(node -> node.description().cluster().equals("trips"))
                .forEach(LabNode::retire);
    }

    @Test
    void drainOut() {
        start(OLD, KRAFT, "strategy: kafka-drain-out");
        try (PairWitness witness = PairWitness.start(BEFORE, 20)) {
            List<PairWitness.TopicContents> topics = new ArrayList<>();
            Runnable leave = () -> {
                witness.stopConsumersOf(BEFORE);
                topics.add(witness.readTopic(BEFORE));
            };
            // Without a backlog, the drain would end at its first poll, before Convoy can be killed in it.
            Runnable switchWithBacklog = () -> {
                witness.stopFirstConsumer();
                long written = witness.acknowledgedCount();
                await().atMost(Duration.ofMinutes(1)).until(() -> witness.acknowledgedCount() > written + 20);
                witness.switchProducerTo(AFTER);
            };

            Set<String> killed = move(Map.of(
                    "consumers-read-both",
                    () -> witness.addConsumer(AFTER),
                    "switch-producers",
                    switchWithBacklog,
                    "drain-old",
                    () -> witness.addConsumer(BEFORE),
                    "point-of-no-return",
                    leave));

            witness.stop();
            topics.add(witness.readTopic(AFTER));
            assertThat(killed).contains("provision", "consumers", "producers", "drain", "retirement");
            assertThat(witness.stopAndReport(topics))
                    .isEqualTo(new PairWitness.Report(witness.acknowledgedCount(), 0, 0, 0, 0, 0, 0));
        }
    }

    @Test
    void mirrorMaker() {
        start(OLD, KRAFT, "strategy: kafka-mirror-maker");
        try (PairWitness witness = PairWitness.start(BEFORE, 20)) {
            Set<String> killed = move(Map.of(
                    "stop-consumers",
                    witness::stopFirstConsumer,
                    "start-consumers",
                    () -> witness.addConsumer(AFTER),
                    "switch-producers",
                    () -> witness.switchProducerTo(AFTER)));

            witness.stop();
            PairWitness.Report report = witness.stopAndReport(List.of(witness.readTopic(AFTER)));
            assertThat(killed).contains("provision", "mirror", "consumers", "producers", "retirement");
            assertThat(List.of(
                            report.lost(),
                            report.undelivered(),
                            report.duplicated(),
                            report.redelivered(),
                            report.errors()))
                    .as(report.text())
                    .containsOnly(0L);
        }
    }

    @Test
    void promotionOfZooKeeper() throws Exception {
        ZooKeeperLayout ensemble = new ZooKeeperLayout(
                OLD.cluster(),
                "old",
                "127.33.3",
                3,
                Map.of(
                        "4lw.commands.whitelist",
                        "conf,cons",
                        "reconfigEnabled",
                        "true",
                        "DigestAuthenticationProvider.superDigest",
                        DigestAuthenticationProvider.generateDigest(SUPERUSER)));
        TestLab.lab()
                .defineZooKeeperEnsemble(ensemble.cluster(), ensemble.orders())
                .start();
        start(
                OLD.onZooKeeper(ensemble.endpoints().get(0) + "/trips"),
                "{mode: zookeeper, chroot: /trips, credentials: 'env:TRIPS_ZOOKEEPER', servers: " + ensemble.endpoints()
                        + "}",
                "strategy: kafka-shared-cluster, zookeeperServers: [127.33.4.1:2181, 127.33.4.2:2181,"
                        + " 127.33.4.3:2181]");
        assertThat(convoy.createPlan().toString()).contains("promote-metadata");

        moveShared();
    }

    /** From 4.4 on a broker refuses clients that take it for another one (KIP-1242). */
    @Test
    void sharedClusterOfKafka44() {
        start(
                new KafkaLayout(
                        OLD.cluster(),
                        new KafkaLayout.Brokers("old", "127.33.1", 1, 1, "4.4.0", 1),
                        List.of(),
                        OLD.settings()),
                KRAFT,
                "strategy: kafka-shared-cluster");

        moveShared();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", AFTER))) {
            assertThatThrownBy(() -> admin.unregisterController(1).all().get())
                    .hasCauseInstanceOf(ControllerIdNotRegisteredException.class);
        }
    }

    private void moveShared() {
        try (KafkaWitness witness = KafkaWitness.start(BEFORE, 20)) {
            assertThat(move(Map.of("point-of-no-return", () -> witness.cutOver(AFTER))))
                    .contains("provision", "partitions", "cutover", "retirement");
            KafkaWitnessReport report = witness.stopAndReport();
            assertThat(report.flawless()).as(report.describe()).isTrue();
        }
    }

    private void start(KafkaLayout source, String metadata, String target) {
        TestLab.lab().defineKafkaCluster(source.cluster(), source.orders()).start();
        KafkaWitness.createTopic(BEFORE, 2);
        convoy.importInventory(INVENTORY
                .formatted(source.brokers().version(), metadata, target)
                .getBytes(StandardCharsets.UTF_8));
    }

    @SuppressWarnings("SystemOut")
    private Set<String> move(Map<String, Runnable> people) {
        convoy.approvePlan(convoy.createPlan());
        convoy.startWave("trips");
        triage.start(convoy.url());
        Set<String> killed = convoy.finishKilledInEachPhase(convoy.awaitRunId(1), people);
        System.out.println("Convoy was killed in " + killed);
        assertThat(convoy.isAuditIntact()).isTrue();
        triage.assertNoHarmWasClaimed();
        return killed;
    }
}
