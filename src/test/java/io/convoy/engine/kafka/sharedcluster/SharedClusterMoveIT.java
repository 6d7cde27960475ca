package io.convoy.engine.kafka.sharedcluster;

import static io.convoy.engine.kafka.connection.KafkaRig.reportsProgress;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.FakeHosts;
import io.convoy.engine.kafka.brokers.BrokerMembership;
import io.convoy.engine.kafka.brokers.CheckPartitionsHandler;
import io.convoy.engine.kafka.brokers.JoinBrokersHandler;
import io.convoy.engine.kafka.brokers.KafkaChangeProbe;
import io.convoy.engine.kafka.brokers.LeaveBrokersHandler;
import io.convoy.engine.kafka.brokers.MoveControllersHandler;
import io.convoy.engine.kafka.brokers.UpgradeQuorumHandler;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.ExternalReassigner;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.partitions.FixedProducerLatency;
import io.convoy.engine.kafka.partitions.MovePartitionsHandler;
import io.convoy.engine.kafka.twoclusters.LabSteps;
import io.convoy.lab.kafkaclients.KafkaWitness;
import io.convoy.lab.kafkaclients.TopicLoadSpec;
import io.convoy.lab.kafkaclients.TopicLoader;
import io.convoy.lab.kafkaclients.TransactionReport;
import io.convoy.lab.kafkaclients.TransactionWitness;
import io.convoy.lab.kafkaclients.WitnessedRecords;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.TestKafka;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.KafkaStep.CheckPartitions;
import io.convoy.migration.plan.model.KafkaStep.JoinBrokers;
import io.convoy.migration.plan.model.KafkaStep.LeaveBrokers;
import io.convoy.migration.plan.model.KafkaStep.MoveControllers;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import io.convoy.migration.plan.model.KafkaStep.UpgradeQuorum;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.migration.provision.RetireHandlerFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** A real KRaft cluster is taken over by new brokers, there, back, and there again, while records are written and read. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
@Tag("kafka")
class SharedClusterMoveIT {

    private static final KafkaLayout SOURCE = TestKafka.SOURCE;
    private static final KafkaLayout DESTINATION = TestKafka.DESTINATION;

    private static final PartitionId CONTESTED = new PartitionId("load-2", 1);

    /** The partition of a topic that is recreated with one more replica before the rollback and the retirement. */
    private static final PartitionId RECREATED = new PartitionId("recreated", 0);

    private static KafkaRig rig;
    private static KafkaWitness witness;
    private static TransactionWitness transactions;
    private static LabSteps steps;
    private static ClientScenarios clients;
    private static Map<PartitionId, List<BrokerId>> before;

    @BeforeAll
    static void startTheSourceAndItsClients() {
        TestLab.stopSource();
        TestKafka.deleteNodes();
        TestKafka.startSourceWithStaticQuorum();
        TopicLoader.load(SOURCE.bootstrapServers(), new TopicLoadSpec("load", 2, 3, ByteSize.parse("12MiB")));
        KafkaWitness.createTopic(SOURCE.bootstrapServers(), 3);
        TransactionWitness.createTopic(SOURCE.bootstrapServers(), 3);
        witness = KafkaWitness.start(SOURCE.bootstrapServers(), 100);
        transactions = TransactionWitness.start(SOURCE.bootstrapServers(), Duration.ofMillis(300));
        rig = new KafkaRig(SOURCE, DESTINATION).withCanary("load-1");
        steps = new LabSteps(SharedClusterPlanBuilder.build("lab", rig.readMigration()), rig.cluster());
        clients = new ClientScenarios(rig, steps);
        before = rig.readReplicas();
    }

    @AfterAll
    static void endEverything() {
        witness.close();
        transactions.close();
        clients.close();
        rig.close();
        TestKafka.deleteNodes();
    }

    @Test
    @Order(1)
    void thePlanHasNoBlocker() {
        assertThat(steps.plan().isBlocked()).as("%s", steps.plan().findings()).isFalse();
        assertThat(steps.findStep("move-partitions", MovePartitions.class).crossesOnce())
                .isTrue();
    }

    @Test
    @Order(2)
    void theStaticQuorumIsUpgradedAndNewBrokersJoin() {
        rig.completeStep(
                new CheckPartitionsHandler(rig.connections(), new KafkaRig.InMemoryDecisions()),
                steps.findStep("check-partitions", CheckPartitions.class));
        rig.completeStep(
                new UpgradeQuorumHandler(rig.connections()), steps.findStep("upgrade-quorum", UpgradeQuorum.class));
        assertThat(rig.readQuorum().isStatic()).isFalse();
        steps.provisionNodes("provision-dc_new");

        rig.completeStep(new JoinBrokersHandler(rig.connections()), steps.findStep("join-dc_new", JoinBrokers.class));
        new OffsetScenarios(rig, steps).measureBefore();

        assertThat(rig.readView().brokers()).hasSize(6).allSatisfy(broker -> assertThat(broker.rack())
                .isPresent());
        assertThat(changes("provision-dc_new")).isEmpty();
        assertThat(changes("check-partitions")).extracting(Difference::found).containsExactly("new", "new", "new");
    }

    @Test
    @Order(3)
    void theMoveWaitsForAForeignReassignmentAndDoesNotCancelIt() throws Exception {
        MovePartitions step = steps.findStep("move-partitions", MovePartitions.class);
        witness.beginPhase("moving");
        rig.pollUntil(mover(), step, outcome -> isLedThere(CONTESTED));
        int receiver = step.destination().stream()
                .filter(id -> !contested().contains(new BrokerId(id)))
                .findFirst()
                .orElseThrow();

        try (ExternalReassigner other = new ExternalReassigner(SOURCE.bootstrapServers(), CONTESTED, receiver)) {
            other.startReassignment(List.of(1, 2, receiver));
            Outcome outcome = rig.pollUntil(mover(), step, Outcome.Blocked.class::isInstance);
            rig.pollUntil(mover(), step, told -> reassigned().equals(List.of(CONTESTED)));
            Map<PartitionId, List<BrokerId>> then = rig.readReplicas();
            rig.pollUntil(mover(), step, Outcome.Blocked.class::isInstance);

            assertThat(((Outcome.Blocked) outcome).reason())
                    .contains("with a reassignment that Convoy did not start: " + CONTESTED)
                    .contains("Cruise Control");
            assertThat(rig.readReplicas()).isEqualTo(then);
            assertThat(reassigned()).containsExactly(CONTESTED);
            assertThat(changes("move-partitions")).isEmpty();
            assertThat(changes("join-dc_new"))
                    .as("had it begun earlier")
                    .extracting(Difference::found)
                    .containsOnly("getting or losing replicas");
            other.finishReassignment();
        }

        assertThat(contested()).extracting(BrokerId::value).containsExactly(1, 2, receiver);
    }

    @Test
    @Order(4)
    void anotherInstanceContinuesAnInterruptedPartitionMove() throws Exception {
        MovePartitions step = steps.findStep("move-partitions", MovePartitions.class);
        recreateTopic(1);
        rig.pollUntil(mover(), step, outcome -> arrived() > 0 || outcome instanceof Outcome.Done);
        assertThat(arrived())
                .as("partitions that have arrived when the first Convoy dies")
                .isLessThan(before.size());

        List<String> evidence = rig.completeStep(mover(), step);

        System.out.println(evidence);
        assertThat(evidence)
                .anyMatch(line -> line.contains("all in sync"))
                .anyMatch(line -> line.matches("The canary waited [1-9]\\d* ms at most .*"));
        assertThat(rig.brokersWithReplicas()).containsExactlyElementsOf(step.destination());
    }

    @Test
    @Order(5)
    void aRollbackRestoresTheOriginalReplicasOfEveryPartition() throws Exception {
        witness.beginPhase("rolling back");
        recreateTopic(4, 5);

        rig.completeStep(mover(), steps.findUndoStep("move-partitions", MovePartitions.class));

        Map<PartitionId, List<BrokerId>> after = new HashMap<>(rig.readReplicas());
        assertThat(after.remove(RECREATED)).hasSize(2).allMatch(broker -> broker.value() <= 3);
        assertThat(after).isEqualTo(before);
    }

    @Test
    @Order(6)
    void partitionsMoveAgainAndTheNewControllersBecomeVoters() {
        witness.beginPhase("moving again");
        MovePartitions step = steps.findStep("move-partitions", MovePartitions.class);
        rig.pollUntil(
                rig.newReassignmentHandler(new FixedProducerLatency(Duration.ofSeconds(1))),
                step,
                reportsProgress("copies 1 instead of 3 partitions"));

        // Another Convoy takes over, and knows of it.
        Outcome end = rig.continueUntil(
                rig.newReassignmentHandler(new FixedProducerLatency(Duration.ZERO)),
                step,
                Outcome.Done.class::isInstance);

        assertThat(((Outcome.Done) end).evidence())
                .contains(
                        "The canary waited 1000 ms at most for an acknowledgement, while each broker copied 3 down to 1"
                                + " partitions at a time");
        MoveControllers votes = steps.findStep("share-votes", MoveControllers.class);

        rig.completeStep(new MoveControllersHandler(rig.connections()), votes);

        assertThat(rig.readQuorum().voterIds()).isEqualTo(votes.voters());
        assertThat(changes("name-clients")).isEmpty();
    }

    @Test
    @Order(7)
    void aTopicCreatedOnTheOldBrokersIsNotDrift() throws Exception {
        try (ExternalReassigner other = new ExternalReassigner(SOURCE.bootstrapServers(), CONTESTED, 1)) {
            other.createTopic("sudden", List.of(1, 4, 5));
            // Another broker than the one that made it may be asked.
            await().atMost(Duration.ofMinutes(3)).until(() -> rig.readView().hasTopic("sudden"));
            assertThat(changes("name-clients")).isEmpty();
            other.deleteTopic("sudden");
        }
        await().atMost(Duration.ofMinutes(3)).until(() -> !rig.readView().hasTopic("sudden"));
    }

    @Test
    @Order(8)
    void aPlanListsTheClientsAndTheTopicsThatMayGetAcks1() throws Exception {
        clients.assertPlanListsClientsAndTheirRisks();
    }

    @Test
    @Order(9)
    void clientsThatKeepTheOldBootstrapListAreRememberedUntilTheAnswer() {
        witness.beginPhase("cutover");
        clients.assertCutoverRemembersClientsWithTheOldList(() -> {
            witness.cutOver(DESTINATION.bootstrapServers());
            transactions.cutOver(DESTINATION.bootstrapServers());
        });
    }

    @Test
    @Order(10)
    void theEvidenceHasOffsetsBeforeAndAfterAndStatesAStartOffsetThatJumped() throws Exception {
        new OffsetScenarios(rig, steps).assertEvidenceShowsOffsetsAndDeletedRecords();
    }

    @Test
    @Order(11)
    void theOldBrokersLeaveAndNothingOfThemIsLeft() throws Exception {
        witness.beginPhase("retirement");
        recreateTopic(1, 4, 5);
        BrokerMembership membership = new BrokerMembership(
                rig.connections(),
                rig.newReassignmentHandler(),
                new ProvisionerSelector(TestLab::provisioner),
                new FakeHosts());
        clients.assertBrokersStopAndLateClientsAreRecorded(
                RetireHandlerFactory.create(TestLab.provisioner(), membership, run -> changes("retire-dc_old")));

        rig.completeStep(
                new LeaveBrokersHandler(rig.connections()), steps.findStep("leave-dc_old", LeaveBrokers.class));
        clients.assertQuotaIsRemoved();

        KafkaView view = rig.readView();
        assertThat(rig.readQuorum().voterIds()).containsExactly(4, 5, 6);
        assertThat(view.brokers()).extracting(broker -> broker.id().value()).containsExactly(4, 5, 6);
        assertThat(rig.brokersWithReplicas()).containsExactly(4, 5, 6);
        assertThat(rig.readReplicas().get(RECREATED)).hasSize(3);
        assertThat(view.partitions())
                .noneMatch(partition -> partition.replicas().isBeingReassigned());
    }

    @Test
    @Order(12)
    void noRecordWasLostDuplicatedOrReordered() {
        WitnessedRecords.assertFlawless(witness);
    }

    @Test
    @Order(13)
    void committedTransactionsAreReadOnceInOrderAndAbortedOnesNever() {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> transactions.committedCount() > 100 || !transactions.isRunning());
        TransactionReport report = transactions.stopAndReport();

        System.out.println(report.describe());
        assertThat(report.committed()).isGreaterThan(100);
        assertThat(report.aborted()).isGreaterThan(20);
        assertThat(report.isFlawless()).as(report.describe()).isTrue();
    }

    /** What would be told if the run stood at this step. */
    private static List<Difference> changes(String word) {
        List<String> ids =
                steps.plan().steps().stream().map(step -> step.id().word()).toList();
        Position position = new Position(steps.plan(), ids.indexOf(word), Direction.FORWARD);
        return new KafkaChangeProbe(rig.connections()).findDrift(rig.cluster(), position);
    }

    /** Creates the topic on these brokers, after deleting it if it exists, and waits until Convoy sees its new id. */
    private static void recreateTopic(Integer... brokers) throws Exception {
        Optional<String> oldId = readRecreatedTopicId();
        try (ExternalReassigner other = new ExternalReassigner(DESTINATION.bootstrapServers(), RECREATED, 1)) {
            if (oldId.isPresent()) {
                other.deleteTopic(RECREATED.topic());
            }
            other.createTopic(RECREATED.topic(), List.of(brokers));
        }
        await().atMost(Duration.ofMinutes(3))
                .until(SharedClusterMoveIT::readRecreatedTopicId, id -> id.isPresent() && !id.equals(oldId));
    }

    private static Optional<String> readRecreatedTopicId() {
        return rig.readView().partitions().stream()
                .filter(partition -> partition.id().equals(RECREATED))
                .findFirst()
                .flatMap(PartitionState::topicId);
    }

    private static MovePartitionsHandler mover() {
        return rig.newReassignmentHandler();
    }

    private static boolean isLedThere(PartitionId partition) {
        return rig.readView().partitions().stream()
                .filter(seen -> seen.id().equals(partition))
                .anyMatch(seen -> seen.replicas().leader().stream().anyMatch(leader -> leader.value() > 3));
    }

    private static List<PartitionId> reassigned() {
        return rig.readView().partitions().stream()
                .filter(seen -> seen.replicas().isBeingReassigned())
                .map(PartitionState::id)
                .toList();
    }

    private static long arrived() {
        return rig.readView().partitions().stream()
                .filter(partition -> partition.replicas().assigned().stream().allMatch(broker -> broker.value() > 3))
                .count();
    }

    private static List<BrokerId> contested() {
        return Objects.requireNonNull(rig.readReplicas().get(CONTESTED));
    }
}
