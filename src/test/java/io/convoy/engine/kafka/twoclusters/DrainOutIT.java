package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.brokers.AwaitNewClusterHandler;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.engine.kafka.guards.StartOffsetTask;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.lab.kafkaclients.PairWitness;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitQuiet;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitWrites;
import io.convoy.migration.plan.model.TwoClusterStep.DrainTopics;
import io.convoy.migration.plan.model.TwoClusterStep.DropTopics;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import io.convoy.migration.plan.model.TwoClusterStep.LeaveGroups;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.ReadBoth;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** The clients of a real cluster leave it for a second one, which Convoy founds; every record is read, none is copied. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
@Tag("kafka")
class DrainOutIT {

    private static final KafkaLayout SOURCE = KafkaClusterPair.SOURCE;
    private static final KafkaLayout DESTINATION = KafkaClusterPair.DESTINATION;
    private static final Duration APART = Duration.ofSeconds(3);
    private static final String FROM = "dc_from";
    private static final String TO = "dc_to";
    private static final String JOBS = "jobs";
    private static final String BATCH_JOB = "batch-job";

    private static KafkaRig rig;
    private static LabSteps steps;
    private static ChangePlan plan;
    private static PairWitness witness;
    private static final List<PairWitness.TopicContents> LEFT = new ArrayList<>();

    @BeforeAll
    static void startTheSourceAndItsClients() throws Exception {
        KafkaClusterPair.startSource();
        KafkaClusterPair.createTopic(
                PairWitness.TOPIC, 3, Map.of("retention.ms", "123456789", "max.message.bytes", "654321"));
        KafkaClusterPair.createTopic("table", 2, Map.of("cleanup.policy", "compact"));
        KafkaClusterPair.createTopic("paid", 1, Map.of());
        sendInOneTransaction("paid", 5);
        KafkaClusterPair.createTopic(JOBS, 1, Map.of());
        new TextRecords(SOURCE).commit(BATCH_JOB, Map.of(new TopicPartition(JOBS, 0), new OffsetAndMetadata(0)));
        witness = PairWitness.start(SOURCE.bootstrapServers(), 100);
        rig = new KafkaRig(SOURCE, DESTINATION, DrainOutPlanBuilder.STRATEGY)
                .withTargetSettings(KafkaClusterPair.targetSettings(Map.of()));
        TwoClusterMigration migration = TwoClusterMigration.observe(MigrationNodes.of(rig.cluster()), source());
        plan = DrainOutPlanBuilder.build("lab", migration);
        steps = new LabSteps(plan, rig.cluster());
    }

    @AfterAll
    static void endEverything() {
        witness.close();
        rig.close();
        KafkaClusterPair.deleteNodes();
    }

    @Test
    @Order(1)
    void thePlanListsItsDrawbacksAndHasNoBlockers() {
        assertThat(plan.isBlocked()).as("%s", plan.findings()).isFalse();
        assertThat(plan.findings())
                .extracting(finding -> finding.subject())
                .contains("order", "transactions", "compacted topics", "readers");
    }

    @Test
    @Order(2)
    void aSecondClusterIsCreatedWithTheSameTopics() throws Exception {
        steps.provisionNodes("provision-dc_to");
        rig.completeStep(
                new AwaitNewClusterHandler(rig.connections()), steps.findStep("found-dc_to", FoundCluster.class));

        rig.completeStep(new MakeTopicsHandler(rig.connections()), steps.findStep("make-topics", MakeTopics.class));

        assertThat(destination().readState().clusterId())
                .isNotEqualTo(source().readState().clusterId());
        assertThat(destination().listTopics()).isEqualTo(source().listTopics());
        assertThat(destination().listTopics())
                .filteredOn(topic -> topic.name().equals(PairWitness.TOPIC))
                .singleElement()
                .satisfies(topic -> assertThat(topic.settings())
                        .containsEntry("retention.ms", "123456789")
                        .containsEntry("max.message.bytes", "654321"));
    }

    @Test
    @Order(3)
    void emptyTopicsAreRolledBackAndCreatedAgain() {
        assertThat(scenarios().drainGuard().checkGuard("make-topics", RunState.Direction.BACK))
                .isEmpty();
        rig.completeStep(new DropTopicsHandler(rig.connections()), steps.findUndoStep("make-topics", DropTopics.class));
        assertThat(destination().listTopics()).isEmpty();

        rig.completeStep(new MakeTopicsHandler(rig.connections()), steps.findStep("make-topics", MakeTopics.class));
    }

    @Test
    @Order(4)
    void aClusterWithAnotherIdIsNeitherWrittenToNorDeleted() {
        new GateScenarios(rig, plan).leaveForeignClusterAlone();
        new GateScenarios(rig, plan).leaveForeignBrokersOfASharedClusterAlone();
    }

    @Test
    @Order(5)
    void aGateStaysClosedUntilANewTopicExistsInTheDestination() throws Exception {
        new GateScenarios(rig, plan).createTopicAtGate("consumers-read-both");
    }

    @Test
    @Order(6)
    void aDefaultConsumerThatStartsAfterItsProducerSkipsNothing() throws Exception {
        awaitStartOffsets(1);
        source().increasePartitions(Map.of(JOBS, 2));
        awaitStartOffsets(2);
        try (KafkaProducer<byte[], byte[]> producer = producer(DESTINATION, Map.of())) {
            producer.send(new ProducerRecord<>(JOBS, 0, null, bytes("first"))).get();
            producer.send(new ProducerRecord<>(JOBS, 1, null, bytes("in a later partition")))
                    .get();
        }

        assertThat(new TextRecords(DESTINATION).readWithDefaults(BATCH_JOB, JOBS, 2))
                .containsExactlyInAnyOrder("first", "in a later partition");
    }

    @Test
    @Order(7)
    void theRunWaitsUntilEveryGroupReadsBothClusters() {
        new PairOffsetScenarios(rig, steps).measureOffsets("measure-before");
        ReadBothHandler handler = new ReadBothHandler(rig.connections());
        ReadBoth step = steps.findStep("read-both", ReadBoth.class);
        assertThat(rig.pollUntil(handler, step, Outcome.NeedsOperator.class::isInstance)
                        .toString())
                .contains("witness (no live member there)");
        scenarios().assertWaivable(handler, step, PairWitness.GROUP);

        witness.addConsumer(DESTINATION.bootstrapServers());

        rig.pollUntil(handler, step, Outcome.Done.class::isInstance);
    }

    @Test
    @Order(8)
    void aProducerThatStaysOnTheSourceIsDetected() {
        AwaitQuietHandler handler = new AwaitQuietHandler(rig.connections());
        AwaitQuiet step = new AwaitQuiet(FROM, APART);
        rig.pollUntil(
                handler,
                step,
                outcome -> outcome instanceof Outcome.Waiting waiting
                        && waiting.progress().detail().contains("still write to dc_from: topics witness"));

        witness.switchProducerTo(DESTINATION.bootstrapServers());

        rig.completeStep(handler, step);
        rig.completeStep(
                new AwaitWritesHandler(rig.connections()), steps.findStep("arriving-dc_to", AwaitWrites.class));
    }

    @Test
    @Order(9)
    void unreadRecordsAreNeverDropped() throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = producer(DESTINATION, Map.of())) {
            producer.send(new ProducerRecord<>("table", 0, bytes("k"), bytes("v")))
                    .get();
        }

        for (String undone : List.of("make-topics", "provision-dc_to")) {
            assertThat(scenarios().drainGuard().listObjections(undone, RunState.Direction.BACK))
                    .contains("topic:table");
        }
    }

    @Test
    @Order(10)
    void theSourceIsDrainedWhenTheLastGroupHasReadAllRecordsDespiteTransactionMarkers() throws Exception {
        commit("slow", 2);
        DrainTopicsHandler handler = new DrainTopicsHandler(rig.connections());
        DrainTopics step = new DrainTopics(FROM, APART);
        rig.pollUntil(handler, step, outcome -> outcome.toString()
                .contains("slow (lags by 4 in 1 partition and has no active member"));
        scenarios().assertWaivable(handler, new DrainTopics(FROM, Duration.ZERO), "slow");
        // As an application does that commits each record it handled: the
        // transaction's mark behind it is never committed.
        commit("slow", 5);

        assertThat(rig.completeStep(handler, step)).anyMatch(line -> line.startsWith("witness: read to the end of 3"));
    }

    @Test
    @Order(11)
    void theSourceIsRetiredWhenItsReadersHaveLeftAndLateRecordsAreReadOrNamedAsLost() throws Exception {
        new PairOffsetScenarios(rig, steps).assertEachClusterIsComparedWithItself();
        LeaveGroupsHandler handler = new LeaveGroupsHandler(rig.connections());
        LeaveGroups step = steps.findStep("leave-dc_from", LeaveGroups.class);
        assertThat(rig.pollUntil(handler, step, Outcome.NeedsOperator.class::isInstance)
                        .toString())
                .contains("witness (1 member)");
        scenarios().assertWaivable(handler, step, PairWitness.GROUP);
        witness.stopFirstConsumer();
        rig.pollUntil(handler, step, Outcome.Done.class::isInstance);
        LEFT.add(witness.readTopic(SOURCE.bootstrapServers()));

        scenarios().retireDrainedSourceAfterLateWrites();
    }

    @Test
    @Order(12)
    void noRecordWasLostOrDoubled() {
        witness.stop();
        List<PairWitness.TopicContents> topics = new ArrayList<>(LEFT);
        topics.add(witness.readTopic(DESTINATION.bootstrapServers()));
        PairWitness.Report report = witness.stopAndReport(topics);

        System.out.println(report.text());
        assertThat(report.acknowledged()).isGreaterThan(500);
        assertThat(LEFT.get(0).recordCount()).isPositive().isLessThan(report.acknowledged());
        assertThat(report).isEqualTo(new PairWitness.Report(report.acknowledged(), 0, 0, 0, 0, 0, 0));
    }

    /** Follows "Recover a topic" of {@code docs/guides/aftercare.md}, with the destination as the scratch cluster. */
    @Test
    @Order(13)
    void aTopicIsReadBackFromTheFilesOfAStoppedBroker() throws Exception {
        try (Admin admin = KafkaClusterPair.createAdmin(DESTINATION)) {
            admin.createTopics(List.of(new NewTopic("recovered", 1, (short) 1)
                            .configs(Map.of("cleanup.policy", "delete", "retention.ms", "-1"))))
                    .all()
                    .get();
        }
        List<LabNode> nodes = TestLab.lab().directory().nodes();
        LabNode broker = await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(
                        () -> nodes.stream()
                                .filter(node ->
                                        !listFiles(node, "recovered-0/*.log").isEmpty())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        broker.stop();

        List<Path> ownFiles = listFiles(broker, "recovered-0/[0-9]*");
        for (Path file : ownFiles) {
            Files.delete(file);
        }
        for (Path segment : listFiles(KafkaClusterPair.sourceNode(), "paid-0/*.log")) {
            Files.copy(segment, ownFiles.get(0).resolveSibling(segment.getFileName()));
        }
        steps.provisionNodes("provision-dc_to");

        assertThat(DeletionScenarios.readTimestamps(DESTINATION, "recovered", 6))
                .hasSize(6);
    }

    private static void awaitStartOffsets(int partitions) {
        await().atMost(Duration.ofMinutes(2))
                .ignoreException(UnreachableKafkaException.class)
                .untilAsserted(() -> {
                    PlanPosition gate = PlanPosition.at(
                            plan,
                            "consumers-read-both",
                            RunState.Direction.FORWARD,
                            rig.cluster(),
                            rig.notes(),
                            Instant.now());
                    assertThat(gate.check(new TopicsProof(rig.connections()))).isEmpty();
                    assertThat(gate.check(new StartOffsetTask(rig.connections())))
                            .isEmpty();
                    assertThat(List.of(SOURCE, DESTINATION))
                            .allSatisfy(side -> assertThat(new TextRecords(side).readOffsets(BATCH_JOB))
                                    .hasSize(partitions));
                });
    }

    private static List<Path> listFiles(LabNode node, String glob) {
        try (Stream<Path> files = Files.walk(node.configurationDirectory().resolveSibling("data"))) {
            return files.filter(FileSystems.getDefault().getPathMatcher("glob:**/" + glob)::matches)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static DeletionScenarios scenarios() {
        return new DeletionScenarios(rig, plan);
    }

    private static TopicAndGroupAdmin source() {
        return rig.connections().getTopicAdminForSide(rig.cluster(), FROM);
    }

    private static TopicAndGroupAdmin destination() {
        return rig.connections().getTopicAdminForSide(rig.cluster(), TO);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static KafkaProducer<byte[], byte[]> producer(KafkaLayout layout, Map<String, Object> further) {
        Map<String, Object> settings = new java.util.HashMap<>(further);
        settings.put("bootstrap.servers", layout.bootstrapServers());
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static void sendInOneTransaction(String topic, int records) {
        try (KafkaProducer<byte[], byte[]> producer = producer(SOURCE, Map.of("transactional.id", topic))) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int record = 0; record < records; record++) {
                var unused = producer.send(new ProducerRecord<>(topic, 0, null, bytes("record " + record)));
            }
            producer.commitTransaction();
        }
    }

    /** A group without members commits that it has handled so many records of the topic "paid". */
    private static void commit(String group, long handled) throws Exception {
        try (Admin admin = KafkaClusterPair.createAdmin(SOURCE)) {
            admin.alterConsumerGroupOffsets(
                            group, Map.of(new TopicPartition("paid", 0), new OffsetAndMetadata(handled)))
                    .all()
                    .get();
        }
    }
}
