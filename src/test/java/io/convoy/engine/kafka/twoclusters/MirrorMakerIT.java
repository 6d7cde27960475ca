package io.convoy.engine.kafka.twoclusters;

import static io.convoy.engine.kafka.connection.KafkaRig.reportsProgress;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.TestProofs;
import io.convoy.engine.kafka.applications.BacklogProof;
import io.convoy.engine.kafka.brokers.AwaitNewClusterHandler;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.MirrorFailure;
import io.convoy.engine.kafka.connection.MirrorOffsets;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.guards.NewTopicTask;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.planning.SecuredListeners;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.kafkaclients.PairWitness;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.LabProvisioner;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitQuiet;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitWrites;
import io.convoy.migration.plan.model.TwoClusterStep.CopyAccess;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import io.convoy.migration.plan.model.TwoClusterStep.LeaveGroups;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import io.convoy.migration.plan.model.TwoClusterStep.ReadThere;
import io.convoy.migration.plan.model.TwoClusterStep.TranslateGroups;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** A real MirrorMaker of two workers carries a cluster's records and offsets to a second one; consumers follow, then producers. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
@Tag("kafka")
class MirrorMakerIT {

    private static final KafkaLayout SOURCE = KafkaClusterPair.SOURCE;
    private static final KafkaLayout DESTINATION = KafkaClusterPair.DESTINATION;
    private static final String FROM = "dc_from";
    private static final String TO = "dc_to";
    private static final int HANDLED = 15;
    private static final String LARGE = "scans.replica";
    private static final String COMPRESSED = "zipped";
    private static final int COMPRESSED_RECORD_BYTES = 1_500_000;

    private static final Map<String, Map<String, String>> TIMESTAMP_SETTINGS = Map.of(
            "stamped", Map.of("message.timestamp.type", "LogAppendTime"),
            "fresh", Map.of("message.timestamp.before.max.ms", "1000"));

    private static KafkaRig rig;
    private static LabSteps steps;
    private static ChangePlan plan;
    private static PairWitness witness;

    @BeforeAll
    static void startTheSourceAndItsClients() throws Exception {
        Map<String, String> settings = new HashMap<>(KafkaClusterPair.AUTHORIZER);
        // This is Kafka's default, which the lab switches off.
        settings.put("auto.create.topics.enable", "true");
        KafkaClusterPair.startSource(settings);
        KafkaClusterPair.createTopic(PairWitness.TOPIC, 3, Map.of());
        KafkaClusterPair.createTopic("paid", 1, Map.of());
        sendInTransactions("paid", 40);
        // A transaction marker follows each record and is not copied, so offsets in the destination are half as high.
        commit("paid", "paid", 2 * HANDLED);
        // MirrorMaker's usual exclusions would leave this topic and this group behind, its usual producer this record.
        KafkaClusterPair.createTopic(LARGE, 1, Map.of("max.message.bytes", "8000000"));
        sendLarge();
        commit("connect-sink", LARGE, 1);
        KafkaClusterPair.createTopic(COMPRESSED, 1, Map.of());
        sendCompressed();
        commit(COMPRESSED, COMPRESSED, 0);
        for (String topic : TIMESTAMP_SETTINGS.keySet()) {
            KafkaClusterPair.createTopic(topic, 1, Map.of());
            DeletionScenarios.produceRecord(topic);
        }
        ExactOffsetScenarios.fillSource();
        witness = PairWitness.start(SOURCE.bootstrapServers(), 100);
        rig = new KafkaRig(SOURCE, DESTINATION, MirrorMakerPlanBuilder.STRATEGY)
                .withAccess(KafkaClusterPair.LISTENERS.scramAccess(SecuredListeners.LOGIN), Optional.of(everybody()))
                .withMirrorWorkers(2)
                .withTargetSettings(KafkaClusterPair.targetSettings(KafkaClusterPair.AUTHORIZER));
        side(FROM).configureTopics(TIMESTAMP_SETTINGS, TestProofs.EVERYTHING);
        TwoClusterMigration migration = TwoClusterMigration.observe(MigrationNodes.of(rig.cluster()), side(FROM));
        plan = MirrorMakerPlanBuilder.build("lab", migration);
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
    void aMirrorMakerIsStartedBesideASecondCluster() {
        assertThat(plan.isBlocked()).as("%s", plan.findings()).isFalse();
        steps.provisionNodes("provision-dc_to");
        rig.completeStep(
                new AwaitNewClusterHandler(rig.connections()), steps.findStep("found-dc_to", FoundCluster.class));
        rig.completeStep(new MakeTopicsHandler(rig.connections()), steps.findStep("make-topics", MakeTopics.class));

        assertThat(PlanSerializer.toYaml(plan))
                .contains("ScramLoginModule", "${directory:")
                .doesNotContain(SecuredListeners.PASSWORD);
        assertThat(checkStopGate())
                .as("before the first record is copied")
                .get()
                .asString()
                .contains("order:fresh");
        steps.provisionNodes("start-mirror");

        MirrorTopics step = steps.findStep("mirror-topics", MirrorTopics.class);
        Map<PartitionId, LogSpan> written = side(FROM).readLogSpans();
        rig.completeStep(mirror(), step);
        MirrorOffsets copied = side(TO).mirrorReader(FROM).readOffsets();
        assertThat(MirrorBacklog.findBacklog(written, copied::findCopiedOffset, side(FROM)))
                .isEmpty();
        await("the gate opens although the witness writes")
                .atMost(Duration.ofMinutes(2))
                .until(() -> checkStopGate().isEmpty());

        for (String topic : TIMESTAMP_SETTINGS.keySet()) {
            assertThat(DeletionScenarios.readTimestamps(DESTINATION, topic, 1))
                    .as("timestamps of " + topic)
                    .isEqualTo(DeletionScenarios.readTimestamps(SOURCE, topic, 1));
        }
        new ExactOffsetScenarios(rig).removeCopiedRecords();
    }

    @Test
    @Order(2)
    void aclsAreCopiedAndTheOperatorIsAskedForPasswords() throws Exception {
        AclBinding rule = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "paid", PatternType.LITERAL),
                new AccessControlEntry("User:shop", "*", AclOperation.READ, AclPermissionType.ALLOW));
        side(FROM).accessAdmin().addAcls(List.of(rule));
        side(FROM)
                .accessAdmin()
                .setQuotas(Map.of(new ClientQuotaEntity(Map.of("user", "shop")), Map.of("consumer_byte_rate", 1e6)));
        CopyAccess step = steps.findStep("copy-access", CopyAccess.class);
        CopyAccessHandler handler = new CopyAccessHandler(rig.connections());

        rig.pollUntil(
                handler,
                step,
                reportsProgress("user:" + SecuredListeners.USER + ": Kafka does not reveal its password"));
        try (Admin admin = KafkaClusterPair.createAdmin(DESTINATION)) {
            SecuredListeners.addUser(admin);
        }

        assertThat(rig.completeStep(handler, step))
                .containsExactly("dc_to has everything of dc_from: 1 ACL, 1 quota and 1 SCRAM user");
        assertThat(side(TO).accessAdmin().readRules())
                .isEqualTo(side(FROM).accessAdmin().readRules());

        new GateScenarios(rig, plan).changeAccessBeforeClientsMove(rule, new ClientQuotaEntity(Map.of("user", "shop")));
    }

    @Test
    @Order(3)
    void aDeadWorkerIsCoveredByAnotherAndRestarted() {
        TranslateGroups step = steps.findStep("follow-groups", TranslateGroups.class);
        node().kill();
        Map<PartitionId, LogSpan> written = side(FROM).readLogSpans();
        await("the other worker takes over")
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> witnessIsCopiedBeyond(written));

        Outcome outcome = rig.pollUntil(groups(), step, any -> true);
        rig.completeStep(groups(), step);

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Waiting.class, waiting -> assertThat(
                        waiting.progress().detail())
                .contains("MirrorMaker dc_to-mirror is not running; Convoy starts it again"));
        assertThat(node().isRunning()).isTrue();
    }

    @Test
    @Order(4)
    void aRefusedRecordIsNamedAndItsWorkerRestartedOnlyWhenItFits() throws Exception {
        sendRecordThatTheDestinationRefuses();
        MirrorTopics step = steps.findStep("still-mirroring", MirrorTopics.class);

        Optional<MirrorFailure> failure = await().atMost(Duration.ofMinutes(6))
                .pollInterval(Duration.ofSeconds(1))
                .until(MirrorMakerIT::findFailureOrProvokeItAgain, Optional::isPresent);
        assertThat(failure.orElseThrow().worker()).matches("127.22.2.[12]:8083.*");
        assertThat(rig.pollUntil(mirror(), step, Outcome.NeedsOperator.class::isInstance)
                        .toString())
                .contains("RecordTooLargeException", "max.message.bytes of " + LARGE);
        assertThat(side(TO).mirrorReader(FROM).findLatestFailure())
                .as("no restart has cleared it")
                .isPresent();

        side(FROM).configureTopics(Map.of(LARGE, Map.of("retention.ms", "86400000")), TestProofs.EVERYTHING);
        PlanPosition at =
                PlanPosition.at(plan, "still-mirroring", Direction.FORWARD, rig.cluster(), rig.notes(), Instant.now());
        NewTopicTask task = new NewTopicTask(rig.connections(), reconciler());
        await().atMost(Duration.ofMinutes(2)).until(() -> side(FROM).listTopics().stream()
                .anyMatch(topic -> "86400000".equals(topic.settings().get("retention.ms"))));
        task.advance(at.position(), at.context());
        rig.completeStep(mirror(), step);

        assertThat(destinationSettings(LARGE))
                .as("neither Convoy nor the restarted worker lowers the retention")
                .containsEntry(RecordSizeLimit.KEY, String.valueOf(RecordSizeLimit.MAX_BYTES))
                .containsEntry("retention.ms", "604800000");
        assertThat(side(TO).mirrorReader(FROM).readConnectorSetting(MirrorSettings.SETTINGS_SYNC))
                .contains("false");
        side(FROM).configureTopics(Map.of(LARGE, Map.of("retention.ms", "604800000")), TestProofs.EVERYTHING);
    }

    @Test
    @Order(5)
    void aStoppedGroupResumesAtExactlyItsNextRecordInBothDirections() {
        ExactOffsetScenarios offsets = new ExactOffsetScenarios(rig);
        offsets.awaitCompaction();
        LeaveGroups stopped = steps.findStep("stopped-dc_from", LeaveGroups.class);
        rig.pollUntil(new LeaveGroupsHandler(rig.connections()), stopped, Outcome.NeedsOperator.class::isInstance);
        witness.stopFirstConsumer();
        rig.pollUntil(new LeaveGroupsHandler(rig.connections()), stopped, Outcome.Done.class::isInstance);

        List<String> evidence = rig.completeStep(groups(), steps.findStep("translate-groups", TranslateGroups.class));

        System.out.println(evidence);
        assertThat(evidence).anyMatch(line -> line.startsWith("witness: continues in 3 partitions"));
        assertThat(evidence).anyMatch(line -> line.startsWith("connect-sink: continues in 1 partition"));
        assertThat(new TextRecords(DESTINATION).readNext("paid", 1).get(new TopicPartition("paid", 0)))
                .extracting(ConsumerRecord::value)
                .containsExactly("record " + HANDLED);
        assertThat(witness.readCommitted(DESTINATION.bootstrapServers()).countOutOfOrder())
                .as("after a killed worker and a failed task")
                .isZero();
        assertThat(readNextValues(DESTINATION)).isEqualTo(readNextValues(SOURCE));
        offsets.assertExactOffsets();
        offsets.goBackOnce(groups());
        offsets.moveLateGroup(plan);
        offsets.awaitOpenTransaction();
        scenarios().waiveGroupWithoutTranslation(reconciler());
    }

    @Test
    @Order(6)
    void consumersMoveAndAreSeenInTheDestination() {
        ReadThere step = steps.findStep("read-there", ReadThere.class);
        assertThat(step.groups()).containsExactly(PairWitness.GROUP);
        AwaitTargetConsumersHandler handler = new AwaitTargetConsumersHandler(rig.connections());
        assertThat(rig.pollUntil(handler, step, Outcome.NeedsOperator.class::isInstance)
                        .toString())
                .contains("witness (no live member)");

        witness.addConsumer(DESTINATION.bootstrapServers());

        rig.pollUntil(handler, step, Outcome.Done.class::isInstance);
        scenarios().waiveGroupThatNeverReturns(step);
        new GateScenarios(rig, plan).revokeAccessAfterClientsHaveMoved();
        assertThat(scenarios().listLossesOfMirrorRollback())
                .as("the destination holds only copies")
                .isEmpty();
    }

    @Test
    @Order(7)
    void producersMoveAndTheLastRecordIsCopied() {
        rig.completeStep(
                new MakeTopicsHandler(rig.connections()), steps.findStep("set-timestamp-type", MakeTopics.class));
        assertThat(destinationSettings("stamped")).containsEntry("message.timestamp.type", "LogAppendTime");
        assertThat(destinationSettings("fresh")).containsAllEntriesOf(MirrorSettings.NO_TIMESTAMP_LIMITS);
        PositionRecorder.record(
                PlanPosition.at(plan, "switch-producers", Direction.FORWARD, rig.cluster(), rig.notes(), Instant.now())
                        .position(),
                rig.notes());
        side(TO).configureTopics(Map.of("fresh", Map.of("retention.ms", "-1")), TestProofs.EVERYTHING);
        witness.switchProducerTo(DESTINATION.bootstrapServers());
        rig.completeStep(new AwaitQuietHandler(rig.connections()), new AwaitQuiet(FROM, Duration.ofSeconds(3)));

        assertThat(rig.completeStep(mirror(), steps.findStep("mirror-last-records", MirrorTopics.class)))
                .containsExactly("MirrorMaker has copied all 13 partitions of dc_from to their ends");

        rig.completeStep(
                new AwaitWritesHandler(rig.connections()), steps.findStep("arriving-dc_to", AwaitWrites.class));
        rig.completeStep(
                new MakeTopicsHandler(rig.connections()), steps.findStep("set-timestamp-limits", MakeTopics.class));

        assertThat(destinationSettings("fresh"))
                .containsEntry("message.timestamp.before.max.ms", "1000")
                .containsEntry("retention.ms", "-1");
        assertThat(destinationSettings(COMPRESSED)).containsEntry(RecordSizeLimit.KEY, "1048588");
        assertThat(new TextRecords(DESTINATION).readWithDefaults(COMPRESSED, COMPRESSED, 1))
                .extracting(String::length)
                .containsOnly(COMPRESSED_RECORD_BYTES);
        assertThat(scenarios().listLossesOfMirrorRollback()).containsExactly("topic:" + PairWitness.TOPIC);
        new ExactOffsetScenarios(rig).keepOldOffsetsInRollback(groups());
    }

    @Test
    @Order(8)
    void aRecreatedTopicAndRemovedRecordsAreNeverReportedAsCopied() throws Exception {
        new GateScenarios(rig, plan).damageCopies("stamped", LARGE, reconciler());
    }

    @Test
    @Order(9)
    void theSourceIsRetiredAfterLateRecordsAreCopiedAndThenMirrorMaker() throws Exception {
        rig.completeStep(new LeaveGroupsHandler(rig.connections()), steps.findStep("leave-dc_from", LeaveGroups.class));

        scenarios().retireMirroredSourceAfterLateWrites(reconciler());
        steps.retireNodes("stop-mirror");
    }

    @Test
    @Order(10)
    void everyRecordIsInTheDestinationAndWasDelivered() {
        witness.stop();
        List<PairWitness.TopicContents> topic = List.of(witness.readTopic(DESTINATION.bootstrapServers()));
        PairWitness.Report report = witness.stopAndReport(topic);

        System.out.println(report.text());
        assertThat(report.acknowledged()).isGreaterThan(500);
        assertThat(report.lost()).as(witness.describeMissing(topic)).isZero();
        assertThat(report.undelivered()).isZero();
        assertThat(report.errors()).isZero();
        // A worker that is killed within a transaction leaves aborted copies, which only read_committed hides.
        PairWitness.Report committed =
                witness.stopAndReport(List.of(witness.readCommitted(DESTINATION.bootstrapServers())));
        assertThat(committed.lost()).isZero();
        assertThat(committed.duplicated())
                .as("although MirrorMaker was killed, and restarted")
                .isZero();
        assertThat(report.redelivered())
                .as("the witness reads uncommitted records, so it may get aborted copies")
                .isLessThanOrEqualTo(report.duplicated());
    }

    /** Returns the witness's next record in each partition, once the cluster has them. */
    private static Set<String> readNextValues(KafkaLayout cluster) {
        return await().atMost(Duration.ofMinutes(2))
                .until(
                        () -> new TextRecords(cluster)
                                .readNext(PairWitness.GROUP, 1).values().stream()
                                        .flatMap(List::stream)
                                        .map(record ->
                                                record.partition() + " " + record.timestamp() + " " + record.value())
                                        .collect(Collectors.toSet()),
                        values -> values.size() == 3);
    }

    private static void sendRecordThatTheDestinationRefuses() throws Exception {
        side(TO).configureTopics(Map.of(LARGE, Map.of("max.message.bytes", "1000")), TestProofs.EVERYTHING);
        sendLarge();
    }

    /** The record gets through if the leader has not yet applied the limit. */
    private static Optional<MirrorFailure> findFailureOrProvokeItAgain() throws Exception {
        Optional<MirrorFailure> failure = side(TO).mirrorReader(FROM).findLatestFailure();
        PartitionId partition = new PartitionId(LARGE, 0);
        long copied = side(TO).mirrorReader(FROM)
                .readOffsets()
                .findCopiedOffset(partition)
                .orElse(0L);
        if (failure.isEmpty()
                && copied >= side(FROM).readConsumption().logSpanOf(partition).end()) {
            sendRecordThatTheDestinationRefuses();
        }
        return failure;
    }

    private static boolean witnessIsCopiedBeyond(Map<PartitionId, LogSpan> written) {
        MirrorOffsets copied = side(TO).mirrorReader(FROM).readOffsets();
        return written.entrySet().stream()
                .filter(log -> log.getKey().topic().equals(PairWitness.TOPIC))
                .allMatch(log -> copied.findCopiedOffset(log.getKey()).orElse(0L)
                        > log.getValue().end());
    }

    /** The new cluster has no authentication. */
    private static Access everybody() {
        return new Access(
                DESTINATION.addresses().stream()
                        .map(address -> new Endpoint(address, MigrationNodes.DEFAULT_PORT))
                        .toList(),
                Optional.empty(),
                Optional.empty());
    }

    private static Optional<Outcome> checkStopGate() {
        return PlanPosition.at(plan, "stop-consumers", Direction.FORWARD, rig.cluster(), rig.notes(), Instant.now())
                .check(new BacklogProof(rig.connections(), reconciler()));
    }

    private static DeletionScenarios scenarios() {
        return new DeletionScenarios(rig, plan);
    }

    private static Map<String, String> destinationSettings(String topic) {
        return side(TO).listTopics().stream()
                .filter(definition -> definition.name().equals(topic))
                .findFirst()
                .orElseThrow()
                .settings();
    }

    private static MirrorTopicsHandler mirror() {
        return new MirrorTopicsHandler(rig.connections(), reconciler());
    }

    private static TranslateGroupsHandler groups() {
        return new TranslateGroupsHandler(rig.connections(), reconciler());
    }

    private static MirrorMakerReconciler reconciler() {
        LabProvisioner provisioner = TestLab.provisioner();
        return new MirrorMakerReconciler(
                any -> provisioner, new MirrorFailureAnalyzer(rig.connections())::diagnose, Duration.ofSeconds(20));
    }

    private static LabNode node() {
        ProvisionNodes step = steps.findStep("start-mirror", ProvisionNodes.class);
        return TestLab.lab()
                .directory()
                .findNode(rig.cluster().name().value(), step.nodes().get(0).name())
                .orElseThrow();
    }

    private static TopicAndGroupAdmin side(String datacenter) {
        return rig.connections().getTopicAdminForSide(rig.cluster(), datacenter);
    }

    private static void sendInTransactions(String topic, int records) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", SOURCE.bootstrapServers(), "transactional.id", topic);
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            for (int record = 0; record < records; record++) {
                producer.beginTransaction();
                var unused = producer.send(
                        new ProducerRecord<>(topic, 0, null, ("record " + record).getBytes(StandardCharsets.UTF_8)));
                producer.commitTransaction();
            }
        }
    }

    /** Sends a record that fits the default limit only while it is compressed. */
    private static void sendCompressed() throws Exception {
        send(COMPRESSED, new byte[COMPRESSED_RECORD_BYTES], "gzip");
    }

    /** Sends a large record that cannot be compressed. */
    private static void sendLarge() throws Exception {
        byte[] value = new byte[3_000_000];
        new Random(3).nextBytes(value);
        send(LARGE, value, "none");
    }

    private static void send(String topic, byte[] value, String codec) throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                SOURCE.bootstrapServers(),
                "max.request.size",
                8_000_000,
                "compression.type",
                codec);
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(topic, 0, null, value)).get();
        }
    }

    private static void commit(String group, String topic, long handled) throws Exception {
        try (Admin admin = KafkaClusterPair.createAdmin(SOURCE)) {
            admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(handled)))
                    .all()
                    .get();
        }
    }
}
