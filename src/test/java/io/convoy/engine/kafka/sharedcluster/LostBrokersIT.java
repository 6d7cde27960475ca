package io.convoy.engine.kafka.sharedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.FakeHosts;
import io.convoy.engine.kafka.brokers.BrokerMembership;
import io.convoy.engine.kafka.brokers.JoinBrokersHandler;
import io.convoy.engine.kafka.brokers.LeaveBrokersHandler;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.partitions.MovePartitionsHandler;
import io.convoy.engine.kafka.twoclusters.LabSteps;
import io.convoy.lab.kafkaclients.KafkaWitness;
import io.convoy.lab.kafkaclients.TopicLoadSpec;
import io.convoy.lab.kafkaclients.TopicLoader;
import io.convoy.lab.kafkaclients.WitnessedRecords;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.KafkaLayout.Brokers;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep.JoinBrokers;
import io.convoy.migration.plan.model.KafkaStep.LeaveBrokers;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.migration.provision.RetireHandlerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Three runs on a cluster that knows no {@code cordoned.log.dirs}: one loses a new broker and is rolled back, one loses an old broker and
 * is rolled back, and one gets new topics at every moment until the old brokers are deleted.
 */
@Tag("nightly")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
class LostBrokersIT {

    private static final KafkaLayout CONTROLLER =
            layout("dc_old_c", "127.23.5", 1, 1).asControllers();
    private static final KafkaLayout SOURCE =
            layout("dc_old", "127.23.6", 3, 11).asBrokersOf(CONTROLLER);
    private static final KafkaLayout DESTINATION = SOURCE.additionalDatacenter("dc_new", "127.23.7", 3);
    private static final String ALL = SOURCE.bootstrapServers() + "," + DESTINATION.bootstrapServers();
    private static final List<Integer> OLD = List.of(11, 12, 13);
    private static final List<Integer> NEW = List.of(14, 15, 16);

    /** No copy of the load ends while the test runs. */
    private static final MovePartitions CRAWL = new MovePartitions(OLD, NEW, false, 3, Optional.of(1024L));

    private static KafkaWitness witness;
    private static LabCluster source;
    private static LabSteps steps;

    private final KafkaRig rig = rig();
    private final MovePartitionsHandler mover = rig.newReassignmentHandler(Duration.ofSeconds(5));
    private final TopicCreatingProvisioner topics = new TopicCreatingProvisioner(ALL);

    private static KafkaLayout layout(String datacenter, String block, int count, int firstId) {
        return new KafkaLayout(
                new ClusterName("losses"),
                new Brokers(datacenter, block, count, firstId, "3.9.2", count),
                List.of(),
                Map.of());
    }

    private static KafkaRig rig() {
        return new KafkaRig(SOURCE, DESTINATION)
                .withControllers(CONTROLLER, SOURCE.additionalDatacenter("dc_new_c", "127.23.8", 1));
    }

    @BeforeAll
    static void startTheSourceAndItsClients() {
        TestLab.stopSource();
        nodes().forEach(LabNode::retire);
        source = TestLab.lab()
                .defineKafkaCluster(
                        SOURCE.cluster(),
                        Stream.concat(CONTROLLER.orders().stream(), SOURCE.orders().stream())
                                .toList());
        source.start();
        TopicLoader.load(SOURCE.bootstrapServers(), new TopicLoadSpec("load", 1, 2, ByteSize.parse("24MiB")));
        KafkaWitness.createTopic(SOURCE.bootstrapServers(), 3);
        witness = KafkaWitness.start(SOURCE.bootstrapServers(), 20);
        try (KafkaRig planner = rig()) {
            steps = new LabSteps(SharedClusterPlanBuilder.build("lab", planner.readMigration()), planner.cluster());
        }
    }

    @BeforeEach
    void startTheNewBrokers() {
        steps.provisionNodes("provision-dc_new");
        rig.completeStep(new JoinBrokersHandler(rig.connections()), steps.findStep("join-dc_new", JoinBrokers.class));
    }

    @AfterEach
    void endTheRun() {
        topics.close();
        rig.close();
    }

    @AfterAll
    static void endEverything() {
        witness.close();
        nodes().forEach(LabNode::retire);
    }

    private static Stream<LabNode> nodes() {
        return TestLab.lab().directory().nodes().stream()
                .filter(node ->
                        node.description().cluster().equals(SOURCE.cluster().value()));
    }

    @Test
    @Order(1)
    void aNewBrokerIsLostWhileItCopiesAndEverythingReturns() {
        Map<PartitionId, List<BrokerId>> before = rig.readReplicas();
        topics.createTopicOnce("on-both-sides", 11, 14, 15);
        rig.pollUntil(mover, CRAWL, outcome -> loadIsCopiedTo(16));
        nodes().filter(node -> node.name().equals("dc-new-3")).forEach(LabNode::kill);

        assertThat(rig.continueUntil(mover, CRAWL, Outcome.Blocked.class::isInstance)
                        .toString())
                .contains("too few");
        rollBack();
        rig.completeStep(retirement(TestLab.provisioner()), steps.findUndoStep("provision-dc_new", RetireNodes.class));
        topics.createTopicOnce("after-the-rollback");

        assertThat(rig.readReplicas()).containsAllEntriesOf(before);
        assertThat(rig.brokersWithReplicas()).isEqualTo(OLD);
    }

    @Test
    @Order(2)
    void aRollbackUsesTheSurvivingBrokersAfterAnOldOneIsLost() {
        rig.pollUntil(
                mover, steps.findStep("move-partitions", MovePartitions.class), outcome -> somePartitionHasArrived());
        source.requireNode("dc-old-3").kill();

        rig.startRollback();
        Outcome objection = rig.pollUntil(
                mover,
                steps.findUndoStep("move-partitions", MovePartitions.class),
                Outcome.NeedsOperator.class::isInstance);
        assertThat(objection.toString()).contains("replication-factor:2");
        rig.driver().waiveObjections(objection);

        assertThat(rollBack()).contains("Brokers [13] are down, and the move ended without them");
        assertThat(rig.brokersWithReplicas()).containsExactly(11, 12);
    }

    @Test
    @Order(3)
    void topicsCreatedDuringTheMoveArriveWithAllReplicasAndRecords() {
        MovePartitions move = steps.findStep("move-partitions", MovePartitions.class);
        RetireNodes retire = steps.findStep("retire-dc_old", RetireNodes.class);
        topics.createTopicOnce("with-a-lost-replica", 11, 12, 13);
        rig.pollUntil(mover, move, outcome -> somePartitionHasArrived());
        topics.createTopicOnce("in-the-move");
        rig.completeStep(mover, move);
        witness.cutOver(DESTINATION.bootstrapServers());
        topics.createTopicOnce("in-the-cutover");

        rig.pollUntil(retirement(topics), retire, outcome -> outcome.toString()
                .matches("Blocked.*only-on-dc-old-1.*Start their brokers.*"));
        topics.createTopicOnce("on-stopped-brokers", 14, 11, 12);
        source.startNode(source.requireNode("dc-old-1"));
        source.startNode(source.requireNode("dc-old-2"));
        rig.completeStep(retirement(topics), retire);
        rig.completeStep(
                new LeaveBrokersHandler(rig.connections()), steps.findStep("leave-dc_old", LeaveBrokers.class));

        assertThat(rig.brokersWithReplicas()).isEqualTo(NEW);
        assertThat(topics.replicationFactors()).containsKeys("only-on-dc-old-2", "after-dc-old-1", "after-dc-old-3");
        for (Map.Entry<String, Integer> topic : topics.replicationFactors().entrySet()) {
            assertThat(rig.readReplicas().get(new PartitionId(topic.getKey(), 0)))
                    .as(topic.getKey())
                    .hasSize(topic.getValue());
            await(topic.getKey()).atMost(Duration.ofMinutes(1)).until(() -> topics.countRecords(topic.getKey()) == 1);
        }
        WitnessedRecords.assertFlawless(witness);
    }

    private List<String> rollBack() {
        rig.startRollback();
        return rig.completeStep(mover, steps.findUndoStep("move-partitions", MovePartitions.class));
    }

    private boolean loadIsCopiedTo(int broker) {
        return rig.readReplicas()
                .getOrDefault(new PartitionId("load-1", 0), List.of())
                .contains(new BrokerId(broker));
    }

    private boolean somePartitionHasArrived() {
        return rig.readReplicas().values().stream()
                .anyMatch(brokers -> brokers.stream().map(BrokerId::value).allMatch(NEW::contains));
    }

    private StatelessHandler<RetireNodes> retirement(Provisioner provisioner) {
        return RetireHandlerFactory.create(
                provisioner,
                new BrokerMembership(
                        rig.connections(),
                        rig.newReassignmentHandler(),
                        new ProvisionerSelector(() -> provisioner),
                        new FakeHosts()),
                run -> List.of());
    }
}
