package io.convoy.engine.kafka.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.FakeHosts;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.engine.kafka.twoclusters.LabSteps;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.KafkaMetadata.Mode;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.nodes.ZooKeeperLayout;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep.JoinBrokers;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import io.convoy.migration.provision.NodeIdentity;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.migration.provision.RetireHandlerFactory;
import io.convoy.migration.provision.files.NodeFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * A Kafka 2.8 broker with {@code host.name}, a port of its own, a pinned protocol and a year of retention gets a successor whose file
 * lacks the retention.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
@Tag("kafka")
@Tag("release")
class NewBrokerSettingsIT {

    private static final ClusterName CLUSTER = new ClusterName("legacy");
    private static final ZooKeeperLayout ENSEMBLE = new ZooKeeperLayout(CLUSTER, "zk_old", "127.24.9", 1);
    private static final KafkaLayout SOURCE = layout("dc_old", "127.24.1");
    private static final KafkaLayout DESTINATION = layout("dc_new", "127.24.2");
    private static final Endpoint OLD = new Endpoint("127.24.1.1", 6667);
    private static final Endpoint NEW = new Endpoint("127.24.2.1", 6667);
    private static final Access ACCESS = new Access(List.of(OLD), Optional.empty(), Optional.empty());
    private static final String CONNECT = ENSEMBLE.endpoints().get(0) + "/legacy";
    private static final TopicPartition AUDIT = new TopicPartition("audit.trail", 0);
    private static final int OLD_RECORDS = 5_000;
    private static final int ALL_RECORDS = 5_100;

    private static KafkaRig rig;
    private static LabSteps steps;

    private static KafkaLayout layout(String datacenter, String block) {
        return new KafkaLayout(
                CLUSTER, new KafkaLayout.Brokers(datacenter, block, 1, 1, "2.8.2", 0), List.of(), Map.of());
    }

    @BeforeAll
    static void startTheSource() throws Exception {
        TestLab.stopSource();
        discard();
        TestLab.lab().defineZooKeeperEnsemble(CLUSTER, ENSEMBLE.orders()).start();
        start(withSettings(
                SOURCE.orders().get(0),
                Map.of(
                        "broker.id", "1",
                        "host.name", OLD.host(),
                        "advertised.host.name", OLD.host(),
                        "port", "6667",
                        "zookeeper.connect", CONNECT,
                        "inter.broker.protocol.version", "2.7",
                        "log.retention.hours", "8760")));
        writeRecords();
        rig = new KafkaRig(
                        SOURCE,
                        DESTINATION,
                        SharedClusterPlanBuilder.STRATEGY,
                        new KafkaMetadata(Mode.ZOOKEEPER, ENSEMBLE.endpoints(), Optional.of("/legacy"), List.of()),
                        List.of(new Endpoint("127.24.3.1", 2181)))
                .withAccess(ACCESS, Optional.empty());
        steps = new LabSteps(SharedClusterPlanBuilder.build("lab", rig.readMigration()), rig.cluster());
    }

    @AfterAll
    static void endEverything() {
        rig.close();
        discard();
    }

    @Test
    @Order(1)
    void theOrderKeepsThePortThePinAndTheRetentionAndNamesNoOldHost() {
        assertThat(NodeFiles.render(order()).get("server.properties"))
                .contains(
                        "broker.id=2\n",
                        "\nlisteners=PLAINTEXT://" + NEW + "\n",
                        "advertised.listeners=PLAINTEXT://" + NEW)
                .contains("inter.broker.protocol.version=2.7", "log.retention.hours=8760")
                .doesNotContain(OLD.host(), "host.name", "node.id", "broker.rack");
        assertThat(steps.findStep("retire-dc_old", RetireNodes.class).ports()).contains(Map.of("PLAINTEXT", 6667));
        assertThat(rig.readMigration().sourceConfiguration().runtime().release())
                .contains("2.8");
    }

    @Test
    @Order(2)
    void aBrokerWithoutTheRetentionStopsTheRunAndNoRecordIsLost() {
        start(orderWithout("log.retention.hours"));

        Outcome outcome = rig.pollUntil(
                new JoinBrokersHandler(rig.connections()), join(), seen -> !(seen instanceof Outcome.Waiting));

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Blocked.class, blocked -> assertThat(blocked.reason())
                .contains("dc-new-1: log.retention.ms is 604800000 (log.retention.hours=168), expected 31536000000"
                        + " (log.retention.hours=8760)"));
        assertThat(rig.brokersWithReplicas()).containsExactly(1);
        assertThat(readRecords(OLD)).isEqualTo(ALL_RECORDS);
    }

    @Test
    @Order(3)
    void theRunContinuesWhenTheBrokerIsCorrectedAndEveryRecordArrives() {
        TestLab.lab()
                .directory()
                .findNode(CLUSTER.value(), order().node())
                .orElseThrow()
                .stop();
        start(orderWithout());

        List<String> evidence = rig.completeStep(new JoinBrokersHandler(rig.connections()), join());
        rig.completeStep(rig.newReassignmentHandler(), steps.findStep("move-partitions", MovePartitions.class));

        assertThat(evidence).anyMatch(line -> line.endsWith("on dc-new-1: no critical difference"));
        assertThat(rig.brokersWithReplicas()).containsExactly(2);
        assertThat(readRecords(NEW)).isEqualTo(ALL_RECORDS);
    }

    @Test
    @Order(4)
    void aRollbackDeletesTheNewBrokerAndKeepsEveryRecord() {
        BrokerMembership membership = new BrokerMembership(
                rig.connections(),
                rig.newReassignmentHandler(),
                new ProvisionerSelector(TestLab::provisioner),
                new FakeHosts());

        rig.startRollback();
        rig.completeStep(rig.newReassignmentHandler(), steps.findUndoStep("move-partitions", MovePartitions.class));
        rig.completeStep(
                RetireHandlerFactory.create(TestLab.provisioner(), membership, run -> List.of()),
                steps.findUndoStep("provision-dc_new", RetireNodes.class));

        assertThat(TestLab.provisioner().readState(order())).isEqualTo(new ProvisionState.Absent());
        assertThat(readRecords(OLD)).isEqualTo(ALL_RECORDS);
    }

    @Test
    @Order(5)
    void aSecondClusterOfKafka4StartsAsOrderedAndPassesTheCheck() {
        try (KafkaRig newer = rig.withTargetVersion(KafkaLayout.DEFAULT_VERSION)) {
            ChangePlan plan = DrainOutPlanBuilder.build(
                    "lab",
                    TwoClusterMigration.observe(
                            MigrationNodes.of(newer.cluster()),
                            newer.connections().getTopicAdminForSide(newer.cluster(), "dc_old")));
            LabSteps founding = new LabSteps(plan, newer.cluster());
            assertThat(plan.isBlocked()).as("%s", plan.findings()).isFalse();

            founding.provisionNodes("provision-dc_new");
            Outcome outcome = newer.pollUntil(
                    new AwaitNewClusterHandler(newer.connections()),
                    founding.findStep("found-dc_new", FoundCluster.class),
                    seen -> !(seen instanceof Outcome.Waiting));

            assertThat(outcome).isInstanceOf(Outcome.Done.class);
            assertThat(BrokerConfiguration.ofFirstBroker(newer.connections()
                                    .getTopicAdminForSide(newer.cluster(), "dc_new")
                                    .readBrokerConfigs(List.of(new BrokerId(1))))
                            .runtime()
                            .effective())
                    .containsEntry("log.retention.hours", "8760")
                    .containsEntry("log.message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
            BrokerIdentifier identifier = new BrokerIdentifier(newer.connections(), new FakeHosts());
            String newAddress = order().address().orElseThrow();
            assertThat(identifier.identifyInLeavingCluster(newer.cluster(), "dc_new", newAddress))
                    .isInstanceOf(NodeIdentity.Confirmed.class);
            assertThat(identifier.identifyInLeavingCluster(newer.cluster(), "dc_old", newAddress))
                    .isInstanceOf(NodeIdentity.Foreign.class);
        }
    }

    private static JoinBrokers join() {
        return steps.findStep("join-dc_new", JoinBrokers.class);
    }

    private static NodeOrder order() {
        ProvisionNodes step = steps.findStep("provision-dc_new", ProvisionNodes.class);
        return NodeOrder.of(rig.cluster(), step, step.nodes().get(0));
    }

    /** The broker uses the old ZooKeeper server, which saves starting an observer. */
    private static NodeOrder orderWithout(String... keys) {
        Map<String, String> settings = new TreeMap<>(order().settings());
        settings.keySet().removeAll(Set.of(keys));
        settings.put("zookeeper.connect", CONNECT);
        return withSettings(order(), settings);
    }

    private static NodeOrder withSettings(NodeOrder like, Map<String, String> settings) {
        return new NodeOrder(
                CLUSTER, like.node(), like.placement(), like.address(), like.software(), like.version(), settings);
    }

    private static void start(NodeOrder order) {
        TestLab.lab().defineKafkaCluster(CLUSTER, List.of(order)).start();
    }

    /** Most records are 30 days old, which is beyond Kafka's default retention of 7 days. */
    private static void writeRecords() throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", OLD.toString());
        long now = System.currentTimeMillis();
        try (Admin admin = Admin.create(client);
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(AUDIT.topic(), 1, (short) 1)))
                    .all()
                    .get();
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int number = 0; number < ALL_RECORDS; number++) {
                if (number == OLD_RECORDS) {
                    producer.flush();
                }
                long timestamp =
                        number < OLD_RECORDS ? now - Duration.ofDays(30).toMillis() : now;
                sent.add(producer.send(new ProducerRecord<>(AUDIT.topic(), 0, timestamp, "key", "record " + number)));
            }
            for (Future<RecordMetadata> acknowledgement : sent) {
                acknowledgement.get();
            }
        }
    }

    private static int readRecords(Endpoint broker) {
        Set<String> values = new HashSet<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker.toString()), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(AUDIT));
            consumer.seekToBeginning(List.of(AUDIT));
            await().atMost(Duration.ofMinutes(3)).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return consumer.position(AUDIT) >= ALL_RECORDS;
            });
        }
        return values.size();
    }

    private static void discard() {
        TestLab.lab().directory().nodes().stream()
                .filter(node -> node.description().cluster().equals(CLUSTER.value()))
                .forEach(LabNode::retire);
    }
}
