package io.convoy.engine.kafka.sharedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.FakeHosts;
import io.convoy.engine.kafka.brokers.BrokerMembership;
import io.convoy.engine.kafka.brokers.CheckPartitionsHandler;
import io.convoy.engine.kafka.brokers.JoinBrokersHandler;
import io.convoy.engine.kafka.brokers.LeaveBrokersHandler;
import io.convoy.engine.kafka.brokers.MoveControllersHandler;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.ExternalReassigner;
import io.convoy.engine.kafka.model.PartitionId;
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
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep.CheckPartitions;
import io.convoy.migration.plan.model.KafkaStep.JoinBrokers;
import io.convoy.migration.plan.model.KafkaStep.LeaveBrokers;
import io.convoy.migration.plan.model.KafkaStep.MoveControllers;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.migration.provision.RetireHandlerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Three controllers and three brokers without racks, each on a node of its own, are replaced by as many: there, back, and there for good, while an
 * old broker dies and topics come to brokers that are about to be deleted.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
@Tag("nightly")
class DedicatedControllersIT {

    private static final KafkaLayout CONTROLLERS =
            KafkaLayout.newCluster("ledger", "dc_old_c", "127.23.1", 3).asControllers();
    private static final KafkaLayout SOURCE = new KafkaLayout(
                    CONTROLLERS.cluster(),
                    new Brokers("dc_old", "127.23.2", 3, 11, KafkaLayout.DEFAULT_VERSION, 0),
                    List.of(),
                    Map.of())
            .asBrokersOf(CONTROLLERS);
    private static final KafkaLayout DESTINATION = SOURCE.additionalDatacenter("dc_new", "127.23.3", 3);
    private static final KafkaLayout NEW_CONTROLLERS = SOURCE.additionalDatacenter("dc_new_c", "127.23.4", 3);

    private static KafkaRig rig;
    private static KafkaWitness witness;
    private static LabCluster source;
    private static LabSteps steps;
    private static Map<PartitionId, List<BrokerId>> before;

    @BeforeAll
    static void startTheSourceAndItsClients() {
        TestLab.stopSource();
        discard();
        source = TestLab.lab()
                .defineKafkaCluster(
                        SOURCE.cluster(),
                        Stream.concat(CONTROLLERS.orders().stream(), SOURCE.orders().stream())
                                .toList());
        source.start();
        TopicLoader.load(SOURCE.bootstrapServers(), new TopicLoadSpec("load", 1, 3, ByteSize.parse("2MiB")));
        KafkaWitness.createTopic(SOURCE.bootstrapServers(), 3);
        witness = KafkaWitness.start(SOURCE.bootstrapServers(), 50);
        rig = new KafkaRig(SOURCE, DESTINATION).withControllers(CONTROLLERS, NEW_CONTROLLERS);
        steps = new LabSteps(SharedClusterPlanBuilder.build("lab", rig.readMigration()), rig.cluster());
        before = rig.readReplicas();
    }

    @AfterAll
    static void endEverything() {
        witness.close();
        rig.close();
        discard();
    }

    private static void discard() {
        TestLab.lab().directory().nodes().stream()
                .filter(node ->
                        node.description().cluster().equals(SOURCE.cluster().value()))
                .forEach(LabNode::retire);
    }

    @Test
    @Order(1)
    void newNodesGetUnusedIdsAndJoin() {
        assertThat(steps.plan().isBlocked()).as("%s", steps.plan().findings()).isFalse();
        assertThat(steps.findStep("share-votes", MoveControllers.class).voters())
                .containsExactly(1, 2, 3, 17, 18, 19);
        rig.completeStep(
                new CheckPartitionsHandler(rig.connections(), new KafkaRig.InMemoryDecisions()),
                steps.findStep("check-partitions", CheckPartitions.class));

        steps.provisionNodes("provision-controllers-dc_new");
        steps.provisionNodes("provision-dc_new");
        rig.completeStep(new JoinBrokersHandler(rig.connections()), steps.findStep("join-dc_new", JoinBrokers.class));

        assertThat(rig.readView().brokers())
                .extracting(broker -> broker.id().value())
                .containsExactly(11, 12, 13, 14, 15, 16);
        assertThat(rig.readView().brokers()).allMatch(broker -> broker.rack().isEmpty());
    }

    @Test
    @Order(2)
    void partitionsAndVotesMoveForwardAndBack() {
        witness.beginPhase("there");
        rig.completeStep(rig.newReassignmentHandler(), steps.findStep("move-partitions", MovePartitions.class));
        MoveControllersHandler votes = new MoveControllersHandler(rig.connections());
        rig.completeStep(votes, steps.findStep("share-votes", MoveControllers.class));
        assertThat(rig.readQuorum().voterIds()).containsExactly(1, 2, 3, 17, 18, 19);

        witness.beginPhase("back");
        rig.completeStep(votes, steps.findUndoStep("share-votes", MoveControllers.class));
        rig.completeStep(rig.newReassignmentHandler(), steps.findUndoStep("move-partitions", MovePartitions.class));

        assertThat(rig.readQuorum().voterIds()).containsExactly(1, 2, 3);
        assertThat(rig.readReplicas()).isEqualTo(before);
    }

    @Test
    @Order(3)
    void aPermanentlyLostOldBrokerDelaysTheMoveOnlyForAWhile() {
        witness.beginPhase("there for good");
        source.requireNode("dc-old-3").kill();

        List<String> evidence = rig.completeStep(
                rig.newReassignmentHandler(Duration.ofSeconds(5)),
                steps.findStep("move-partitions", MovePartitions.class));
        rig.completeStep(
                new MoveControllersHandler(rig.connections()), steps.findStep("share-votes", MoveControllers.class));

        assertThat(evidence)
                .contains("Brokers [13] are down, and the move ended without them")
                .contains("Kafka places no new partition on brokers [11, 12] (cordoned.log.dirs)");
        assertThat(rig.brokersWithReplicas()).containsExactly(14, 15, 16);
    }

    @Test
    @Order(4)
    void aTopicCreatedOnOldBrokersMovesBeforeAnyOfThemIsDeleted() throws Exception {
        witness.cutOver(DESTINATION.bootstrapServers());
        try (ExternalReassigner other =
                new ExternalReassigner(DESTINATION.bootstrapServers(), new PartitionId("load-1", 0), 11)) {
            other.createTopic("late", List.of(11, 12));
        }

        List<String> evidence = retire("retire-dc_old");
        rig.completeStep(
                new LeaveBrokersHandler(rig.connections()), steps.findStep("leave-dc_old", LeaveBrokers.class));

        assertThat(evidence).containsExactly("3 of 3 nodes are gone: dc-old-1, dc-old-2, dc-old-3");
        assertThat(rig.readReplicas()).containsKey(new PartitionId("late", 0));
        assertThat(rig.brokersWithReplicas()).containsExactly(14, 15, 16);
    }

    @Test
    @Order(5)
    void oldControllersLoseTheirVotesBeforeTheyAreDeleted() {
        retire("retire-controllers-dc_old");

        assertThat(rig.readQuorum().voterIds()).containsExactly(17, 18, 19);
        assertThat(rig.readView().brokers())
                .extracting(broker -> broker.id().value())
                .containsExactly(14, 15, 16);
    }

    @Test
    @Order(6)
    void noRecordWasLostDuplicatedOrReordered() {
        WitnessedRecords.assertFlawless(witness);
    }

    private static List<String> retire(String word) {
        BrokerMembership membership = new BrokerMembership(
                rig.connections(),
                rig.newReassignmentHandler(),
                new ProvisionerSelector(TestLab::provisioner),
                new FakeHosts());
        return rig.completeStep(
                RetireHandlerFactory.create(TestLab.provisioner(), membership, run -> List.of()),
                steps.findStep(word, RetireNodes.class));
    }
}
