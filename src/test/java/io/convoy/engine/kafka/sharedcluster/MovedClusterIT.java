package io.convoy.engine.kafka.sharedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.FakeHosts;
import io.convoy.engine.kafka.brokers.BrokerMembership;
import io.convoy.engine.kafka.brokers.JoinBrokersHandler;
import io.convoy.engine.kafka.brokers.LeaveBrokersHandler;
import io.convoy.engine.kafka.brokers.MoveControllersHandler;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.twoclusters.LabSteps;
import io.convoy.lab.kafkaclients.KafkaWitness;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.servers.KafkaNodeSettings;
import io.convoy.lab.servers.LabKafkaClientFactory;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.migration.provision.RetireHandlerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Moves one combined KRaft node to a newer release, and then treats the result as an ordinary cluster. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
@Tag("nightly")
class MovedClusterIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String METADATA_VERSION = "metadata.version";
    private static final String AUTO_JOIN = "controller.quorum.auto.join.enable";
    private static final String OLD_VERSION = "3.9.2";
    private static final String NEW_VERSION = KafkaLayout.DEFAULT_VERSION;
    private static final KafkaLayout SOURCE = KafkaLayout.newCluster("moved", "dc_old", "127.58.1", 1)
            .withVersion(OLD_VERSION)
            .withSettings(Map.of(
                    "default.replication.factor",
                    "1",
                    "min.insync.replicas",
                    "1",
                    "offsets.topic.num.partitions",
                    "1",
                    "offsets.topic.replication.factor",
                    "1",
                    "transaction.state.log.replication.factor",
                    "1",
                    "transaction.state.log.min.isr",
                    "1"));
    private static final KafkaLayout DESTINATION = SOURCE.additionalDatacenter("dc_new", "127.58.2", 1);

    private static KafkaRig rig;
    private static LabSteps steps;
    private static ProvisionNodes provision;
    private static BrokerMembership membership;
    private static RetireNodes retirement;
    private static Admin admin;

    @BeforeAll
    static void move() {
        TestLab.stopSource();
        TestLab.lab().defineKafkaCluster(SOURCE.cluster(), SOURCE.orders()).start();
        KafkaWitness.createTopic(SOURCE.bootstrapServers(), 1);
        OldClients.produceRecord(SOURCE.bootstrapServers(), KafkaWitness.TOPIC);
        rig = new KafkaRig(SOURCE, DESTINATION).withTargetVersion(NEW_VERSION);
        steps = new LabSteps(SharedClusterPlanBuilder.build("lab", rig.readMigration()), rig.cluster());
        provision = steps.findStep("provision-dc_new", ProvisionNodes.class);
        retirement = steps.findStep("retire-dc_old", RetireNodes.class).withKeepData(Optional.of(Duration.ofDays(7)));
        membership = new BrokerMembership(
                rig.connections(),
                rig.newReassignmentHandler(),
                new ProvisionerSelector(TestLab::provisioner),
                new FakeHosts());

        steps.provisionNodes("provision-dc_new");
        admin = new LabKafkaClientFactory(DESTINATION.bootstrapServers()).createAdmin(Duration.ofMinutes(1));
        rig.completeStep(
                new JoinBrokersHandler(rig.connections()), steps.findStep("join-dc_new", KafkaStep.JoinBrokers.class));
        rig.completeStep(
                rig.newReassignmentHandler(), steps.findStep("move-partitions", KafkaStep.MovePartitions.class));
        rig.completeStep(
                new MoveControllersHandler(rig.connections()),
                steps.findStep("share-votes", KafkaStep.MoveControllers.class));
        rig.completeStep(RetireHandlerFactory.create(TestLab.provisioner(), membership, run -> List.of()), retirement);
        rig.completeStep(
                new LeaveBrokersHandler(rig.connections()),
                steps.findStep("leave-dc_old", KafkaStep.LeaveBrokers.class));
    }

    @AfterAll
    static void endEverything() {
        TestLab.lab().directory().nodes().stream()
                .filter(node ->
                        node.description().cluster().equals(SOURCE.cluster().value()))
                .forEach(LabNode::retire);
        rig.close();
        admin.close(Duration.ZERO);
    }

    @Test
    @Order(1)
    void itSurvivesAFullRestart() throws Exception {
        findNode("dc-new-1").stop();
        steps.provisionNodes("provision-dc_new");

        assertAppendsAtOffset(1, DESTINATION.bootstrapServers());
    }

    @Test
    @Order(2)
    void aKeptBrokerServesAForgottenClient() throws Exception {
        NodeOrder old =
                SOURCE.withSettings(withNewQuorum(SOURCE.settings())).orders().get(0);
        await().atMost(TIMEOUT)
                .until(() -> TestLab.provisioner().provide(old), ProvisionState.Present.class::isInstance);

        assertAppendsAtOffset(2, SOURCE.bootstrapServers());
        assertThat(rig.readQuorum().voterIds()).containsExactly(2);

        findNode(old.node()).stop();
        await().atMost(TIMEOUT).ignoreException(UnreachableKafkaException.class).until(() -> membership
                .findUseOfKeptNode(rig.cluster(), retirement.nodes().get(0))
                .isEmpty());
    }

    @Test
    @Order(3)
    void aFeatureUpgradeSucceedsWithTheAftercaresRemedy() {
        assertThatThrownBy(MovedClusterIT::raiseMetadataVersion).hasMessageContaining("Controller 1 only supports");

        PlannedNode standIn = startNode(
                1,
                Map.of(
                        KafkaNodeSettings.ROLES,
                        "controller",
                        KafkaNodeSettings.LISTENERS,
                        "CONTROLLER://127.58.3.1:9093",
                        "advertised.listeners",
                        "CONTROLLER://127.58.3.1:9093",
                        AUTO_JOIN,
                        "false"));
        await().atMost(TIMEOUT)
                .ignoreException(ExecutionException.class)
                .untilAsserted(MovedClusterIT::raiseMetadataVersion);
        steps.deleteNode(provision, standIn);

        assertThat(rig.readQuorum().voterIds()).containsExactly(2);
    }

    @Test
    @Order(4)
    void aFurtherBrokerWithTheOrderedSettingsTakesAPartition() throws Exception {
        startNode(3, Map.of());
        admin.alterPartitionReassignments(Map.of(
                        new TopicPartition(KafkaWitness.TOPIC, 0),
                        Optional.of(new NewPartitionReassignment(List.of(3)))))
                .all()
                .get();
        await().atMost(TIMEOUT).until(() -> rig.brokersWithReplicas().equals(List.of(3)));

        assertAppendsAtOffset(3, DESTINATION.bootstrapServers());
    }

    private static Map<String, String> withNewQuorum(Map<String, String> settings) {
        Map<String, String> changed = new TreeMap<>(settings);
        changed.put(
                KafkaNodeSettings.BOOTSTRAP_CONTROLLERS,
                Objects.requireNonNull(provision.settings().get(KafkaNodeSettings.BOOTSTRAP_CONTROLLERS)));
        changed.put(AUTO_JOIN, "false");
        return changed;
    }

    private static PlannedNode startNode(int id, Map<String, String> settings) {
        PlannedNode node = new PlannedNode(
                "further-" + id, "dc_new-r1", Optional.of("127.58.3." + id), Optional.empty(), Optional.of(id));
        steps.provisionUntil(ProvisionState.Present.class, provision, node, settings);
        return node;
    }

    private static void raiseMetadataVersion() throws Exception {
        short latest = Objects.requireNonNull(admin.describeFeatures()
                        .featureMetadata()
                        .get()
                        .supportedFeatures()
                        .get(METADATA_VERSION))
                .maxVersion();
        admin.updateFeatures(
                        Map.of(METADATA_VERSION, new FeatureUpdate(latest, FeatureUpdate.UpgradeType.UPGRADE)),
                        new UpdateFeaturesOptions())
                .all()
                .get();
    }

    private static void assertAppendsAtOffset(long offset, String bootstrapServers) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrapServers), new StringSerializer(), new StringSerializer())) {
            assertThat(producer.send(new ProducerRecord<>(KafkaWitness.TOPIC, "record"))
                            .get()
                            .offset())
                    .isEqualTo(offset);
        }
    }

    private static LabNode findNode(String name) {
        return TestLab.lab()
                .directory()
                .findNode(SOURCE.cluster().value(), name)
                .orElseThrow();
    }
}
