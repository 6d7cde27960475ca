package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.guards.DrainedClusterGuard;
import io.convoy.engine.kafka.guards.GuardProbe;
import io.convoy.engine.kafka.guards.MirrorRollbackGuard;
import io.convoy.engine.kafka.guards.MirroredSourceGuard;
import io.convoy.engine.kafka.planning.SecuredListeners;
import io.convoy.lab.kafkaclients.PairWitness;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep.ReadThere;
import io.convoy.migration.plan.model.TwoClusterStep.TranslateGroups;
import io.convoy.migration.provision.ProvisionerSelector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Scenarios that test the guards and steps on two real clusters against late writes, new topics and consumer groups
 * that never return.
 */
record DeletionScenarios(KafkaRig rig, ChangePlan plan) {

    private static final String RETIRE_STEP = "retire-dc_from";
    private static final String LATE_TOPIC = "forgotten";
    private static final ProvisionerSelector LAB_PROVISIONERS = new ProvisionerSelector(TestLab::provisioner);

    GuardProbe drainGuard() {
        return createProbe(new DrainedClusterGuard(rig.connections(), LAB_PROVISIONERS));
    }

    /** Returns the losses that an operator would have to accept now to roll back a MirrorMaker migration. */
    List<String> listLossesOfMirrorRollback() {
        return createProbe(new MirrorRollbackGuard(rig.connections(), LAB_PROVISIONERS))
                .listObjections("provision-dc_to", Direction.BACK);
    }

    /**
     * Checks that late writes block the deletion of a drained source. The group "slow" must have read the topic "paid"
     * to its end, which is offset 6.
     */
    void retireDrainedSourceAfterLateWrites() throws Exception {
        GuardProbe guard = drainGuard();
        assertThat(guard.listObjections(RETIRE_STEP, Direction.FORWARD)).contains("user:" + SecuredListeners.USER);
        try (Admin admin = KafkaClusterPair.createAdmin(KafkaClusterPair.DESTINATION)) {
            SecuredListeners.addUser(admin);
        }
        guard.awaitNoObjections(RETIRE_STEP, Direction.FORWARD);
        writeLateRecords();
        assertThat(guard.listObjections(RETIRE_STEP, Direction.FORWARD))
                .containsExactly("group:slow", "topic:" + LATE_TOPIC, "topic:paid");

        try (Admin admin = KafkaClusterPair.createAdmin(KafkaClusterPair.SOURCE)) {
            admin.alterConsumerGroupOffsets("slow", Map.of(new TopicPartition("paid", 0), new OffsetAndMetadata(7)))
                    .all()
                    .get();
        }
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(guard.listObjections(RETIRE_STEP, Direction.FORWARD))
                        .containsExactly("topic:" + LATE_TOPIC));
        guard.acceptLoss("topic", LATE_TOPIC);
        guard.stopNodes(RETIRE_STEP);
        assertThat(guard.checkGuard(RETIRE_STEP, Direction.FORWARD)).isEmpty();

        assertThat(guard.notes().listMeasurements())
                .flatExtracting(Measurement::rows)
                .anyMatch(row -> row.subList(0, 2).equals(List.of("paid", "7")));
    }

    void retireMirroredSourceAfterLateWrites(MirrorMakerReconciler reconciler) throws Exception {
        GuardProbe guard = createProbe(new MirroredSourceGuard(rig.connections(), LAB_PROVISIONERS, reconciler));
        guard.awaitNoObjections(RETIRE_STEP, Direction.FORWARD);
        writeLateRecords();
        assertThat(guard.listObjections(RETIRE_STEP, Direction.FORWARD))
                .containsExactly("topic:" + LATE_TOPIC, "topic:paid");

        guard.retireNodes(RETIRE_STEP);

        assertThat(readTimestamps(KafkaClusterPair.DESTINATION, LATE_TOPIC, 1)).hasSize(1);
        assertThat(readTimestamps(KafkaClusterPair.DESTINATION, "paid", 41)).hasSize(41);
        assertThat(guard.notes().listMeasurements())
                .as("the content samples")
                .flatExtracting(Measurement::rows)
                .contains(List.of(PairWitness.TOPIC, "3", "120", "0", ""), List.of(LATE_TOPIC, "1", "1", "0", ""));
    }

    void waiveGroupThatNeverReturns(ReadThere plannedStep) {
        ReadThere step = new ReadThere(
                plannedStep.source(), plannedStep.destination(), "", List.of(PairWitness.GROUP, "console-consumer-1"));
        assertWaivable(new AwaitTargetConsumersHandler(rig.connections()), step, "console-consumer-1");
    }

    /**
     * Checks that a group without translated offsets can be waived. A prefix under which nothing is copied stands in
     * for topics that MirrorMaker never copies.
     */
    void waiveGroupWithoutTranslation(MirrorMakerReconciler reconciler) {
        TranslateGroups step = new TranslateGroups("dc_from", "dc_to", "never-copied.", Duration.ZERO);
        TranslateGroupsHandler handler = new TranslateGroupsHandler(rig.connections(), reconciler);
        StepDriver driver = newDriver();
        Outcome outcome = driver.pollUntil(
                handler, step, polled -> !StepObjections.listIn(polled).isEmpty());

        assertThat(StepObjections.listIn(outcome))
                .extracting(StepObjection::name)
                .contains("group:paid");
        driver.waiveObjections(outcome);
        driver.completeStep(handler, step);
    }

    private StepDriver newDriver() {
        return new StepDriver(
                rig.cluster(),
                new StepDriver.PollLimits(Duration.ofMinutes(1), Duration.ofMillis(200)),
                UnreachableKafkaException.class::isInstance);
    }

    <S extends Step> void assertWaivable(StatelessHandler<S> handler, S step, String group) {
        StepDriver driver = newDriver();
        Outcome outcome = driver.pollUntil(handler, step, polledOutcome -> StepObjections.listIn(polledOutcome).stream()
                .map(StepObjection::name)
                .toList()
                .equals(List.of("group:" + group)));
        driver.waiveObjections(outcome);
        assertThat(driver.completeStep(handler, step)).anyMatch(line -> line.contains("waived groups " + group));
    }

    static void produceRecord(String topic) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", KafkaClusterPair.SOURCE.bootstrapServers()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(topic, 0, null, new byte[1])).get();
        }
    }

    /** Returns the timestamps of at least {@code minRecords} committed records from the topic's first partition. */
    static List<Long> readTimestamps(KafkaLayout cluster, String topic, int minRecords) {
        List<Long> timestamps = new ArrayList<>();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed");
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(300)).forEach(record -> timestamps.add(record.timestamp()));
                return timestamps.size() >= minRecords;
            });
        }
        return timestamps;
    }

    private static void writeLateRecords() throws Exception {
        KafkaClusterPair.createTopic(LATE_TOPIC, 1, Map.of());
        produceRecord(LATE_TOPIC);
        produceRecord("paid");
    }

    private GuardProbe createProbe(DeletionGuard guard) {
        return new GuardProbe(plan, rig.cluster(), JsonNotes.empty(), guard);
    }
}
