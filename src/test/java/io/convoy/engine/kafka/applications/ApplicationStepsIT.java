package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import io.convoy.engine.kafka.twoclusters.LabSteps;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.servers.DeterministicKafkaIds;
import io.convoy.lab.servers.KafkaNodeSettings;
import io.convoy.lab.servers.LabKafkaClientFactory;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.plan.model.TopicSelection;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitLastRecords;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import io.convoy.migration.provision.ProvisionerSelector;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Moves a writer and its reader between two real brokers with both strategies, without a Convoy server. */
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("kafka")
class ApplicationStepsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final KafkaLayout SOURCE = createLayout(OLD, "127.22.1");
    private static final KafkaLayout DESTINATION = createLayout(NEW, "127.22.2");

    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final String SHARED = "shared";

    private final KafkaRig kafka = new KafkaRig(SOURCE, DESTINATION, MirrorMakerPlanBuilder.STRATEGY);
    private final MirrorMakerReconciler reconciler =
            new MirrorMakerReconciler(new ProvisionerSelector(TestLab::provisioner), kafka.connections());
    private final List<Integer> received = new ArrayList<>();
    private int sent;

    private static KafkaLayout createLayout(String datacenter, String network) {
        Map<String, String> settings = new TreeMap<>(Map.of(
                "group.initial.rebalance.delay.ms",
                "0",
                KafkaNodeSettings.CLUSTER_ID,
                DeterministicKafkaIds.derivedFrom(datacenter)));
        Stream.of(
                        "min.insync.replicas",
                        "offsets.topic.replication.factor",
                        "transaction.state.log.replication.factor",
                        "transaction.state.log.min.isr")
                .forEach(key -> settings.put(key, "1"));
        return KafkaLayout.newCluster("ledger", datacenter, network, 1).withSettings(settings);
    }

    @BeforeAll
    static void startBothClusters() {
        TestLab.stopSource();
        KafkaClusterPair.deleteNodes();
        List.of(SOURCE, DESTINATION).forEach(layout -> TestLab.lab()
                .defineKafkaCluster(layout.cluster(), layout.orders())
                .start());
    }

    @AfterEach
    void closeConnections() {
        kafka.close();
    }

    @AfterAll
    static void deleteNodes() {
        KafkaClusterPair.deleteNodes();
    }

    @Test
    @Order(1)
    void aDrainOutKeepsTheOrderInBothDirections() throws Exception {
        CutoverRig rig = prepare(Optional.empty(), "drained");
        try (var oldReader = subscribe(SOURCE, "drained")) {
            send(SOURCE, "drained", 3);
            read(oldReader, 1);
            try (var newReader = subscribe(DESTINATION, "drained")) {
                read(newReader, 0);
                answer(rig, "mail", "MOVE");
                answer(rig, "shop", "STOP");
                assertThat(rig.objections()).containsExactly("group:drained");
                read(oldReader, 2);
                answer(rig, "shop", "START");
                send(DESTINATION, "drained", 2);
                assertThat(rig.settle()).isInstanceOf(Outcome.Done.class);

                rig.scope = Scope.BACK;
                answer(rig, "shop", "STOP");
                assertThat(rig.objections()).containsExactly("group:drained");
                read(newReader, 2);
                answer(rig, "shop", "START");
                answer(rig, "mail", "MOVE");
                assertThat(rig.objections()).containsExactly("group:drained");
            }
            await().atMost(TIMEOUT).until(rig::poll, Outcome.Done.class::isInstance);
        }
        assertThat(received).containsExactly(0, 1, 2, 3, 4);
    }

    @Test
    @Order(2)
    void aMirroredReaderGoesBackOnceAndItsWriterWaitsForTheLastRecord() throws Exception {
        CutoverRig rig = prepare(Optional.of(""), "mirrored");
        prepareLaterTopics();
        TwoClusterMigration migration = TwoClusterMigration.observe(
                MigrationNodes.of(kafka.cluster()), kafka.connections().getTopicAdminForSide(kafka.cluster(), OLD));
        new LabSteps(MirrorMakerPlanBuilder.build("lab", migration), kafka.cluster()).provisionNodes("start-mirror");
        send(SOURCE, "mirrored", 8);
        readTwo(rig, SOURCE);
        moveReader(rig, DESTINATION);
        rig.goBack("mail");
        moveReader(rig, SOURCE);
        moveReader(rig, DESTINATION);

        AwaitLastRecordsHandler handler = new AwaitLastRecordsHandler(kafka.connections(), reconciler);
        AwaitLastRecords withoutApplications = new AwaitLastRecords(OLD, NEW, TopicSelection.ALL, true);
        Callable<Outcome> pollLastRecords = () -> handler.advance(
                withoutApplications,
                rig.nextContext(),
                new JsonStepMemory(Optional.empty())
                        .deserialize(handler.memoryType())
                        .orElseThrow());
        try (var producer = beginTransaction(SOURCE, "mirrored")) {
            answer(rig, "shop", "STOP");
            assertThat(rig.objections()).containsExactly("order:mirrored");
            assertThat(pollLastRecords.call().toString()).contains("order:mirrored (has an open transaction");
            producer.commitTransaction();
        }
        await().atMost(TIMEOUT).until(pollLastRecords, Outcome.Done.class::isInstance);
        answer(rig, "shop", "START");
        send(DESTINATION, "mirrored", 1);
        readTwo(rig, DESTINATION);

        assertThat(received).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
    }

    @Test
    @Order(3)
    void aConsumerWithItsOwnCheckpointsGetsItsOffsetsAndIsNotProven() {
        CutoverRig rig = createRig(Optional.of(""), "flink, groups: [flink]");
        readFromCheckpoint(SOURCE, 100, 110);
        TwoClusterMigration migration = TwoClusterMigration.observe(
                MigrationNodes.of(kafka.cluster()), kafka.connections().getTopicAdminForSide(kafka.cluster(), OLD));
        assertThat(MirrorMakerPlanBuilder.build("lab", migration).findings())
                .anyMatch(finding -> finding.subject().equals("own checkpoints")
                        && finding.message().contains(": flink."));
        try (var producer = createDefaultProducer(SOURCE.bootstrapServers())) {
            write(producer, EVENTS.topic(), 110, 120);
        }
        awaitCopy(rig, EVENTS.topic());

        answer(rig, "flink", "STOP");
        answer(rig, "flink", "START");
        readFromCheckpoint(
                DESTINATION, Long.parseLong(rig.question("flink").replaceFirst(".* events-0=([0-9]+).*", "$1")), 120);
        rig.settle();

        assertThat(received).isEqualTo(IntStream.range(100, 120).boxed().toList());
        assertThat(rig.status("flink").state()).isEqualTo(ApplicationStatus.State.ACCEPTED);
        assertThat(rig.status("flink").detail()).contains("Seen in new: commits of group flink");
    }

    /** A port that never answers stands in for the firewall. */
    @Test
    @Order(4)
    void aFirewalledWriterOfASharedTopicIsNamedAndGoesBack() throws Exception {
        CutoverRig rig = createRig(Optional.of(""), "shop, writes: [shared]", "till, writes: [shared]");
        rig.ordered = TopicSelection.COMPACTED;
        rig.pollInterval = Duration.ofSeconds(40);
        try (var shop = createDefaultProducer(SOURCE.bootstrapServers());
                var till = createDefaultProducer(SOURCE.bootstrapServers())) {
            rig.beforePoll = () -> List.of(shop, till).forEach(producer -> write(producer, SHARED, 0, 100));
            rig.pollFor(Duration.ofMinutes(4));
            List.of("shop", "till").forEach(rig::answerWithoutPoll);
            rig.poll();
        }
        awaitCopy(rig, SHARED);

        try (var firewall = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var shop = createDefaultProducer(DESTINATION.bootstrapServers());
                var till = createDefaultProducer("127.0.0.1:" + firewall.getLocalPort())) {
            var unused = CompletableFuture.runAsync(() -> write(till, SHARED, 0, 1));
            rig.beforePoll = () -> write(shop, SHARED, 0, 100);

            assertThat(rig.pollFor(Duration.ofMinutes(4)).conditions())
                    .anyMatch(condition -> condition.text().matches("till: .*the rate of shared has fallen.*"));
            rig.goBack("till");
            rig.poll();
            assertThat(rig.question("till")).startsWith("Have till use only old");
        }
    }

    /** These topics exist before MirrorMaker starts, which saves a restart of its tasks. The copy of the events has other offsets. */
    private void prepareLaterTopics() throws Exception {
        List.of(EVENTS.topic(), SHARED).forEach(this::createTopic);
        try (var producer = createDefaultProducer(SOURCE.bootstrapServers());
                Admin admin = new LabKafkaClientFactory(SOURCE.bootstrapServers()).createAdmin(TIMEOUT)) {
            write(producer, EVENTS.topic(), 0, 110);
            admin.deleteRecords(Map.of(EVENTS, RecordsToDelete.beforeOffset(100)))
                    .all()
                    .get();
        }
    }

    /** The rig's time stands still meanwhile. */
    private static void awaitCopy(CutoverRig rig, String topic) {
        Duration interval = rig.pollInterval;
        rig.pollInterval = Duration.ofMillis(1);
        await().atMost(TIMEOUT).ignoreException(UnreachableKafkaException.class).until(() -> {
            StepContext context = rig.nextContext();
            ClusterPair clusters = rig.clusterFactory.apply(context);
            return new LastRecords(clusters, OLD, NEW, true, context)
                    .findUnarrived(clusters.readConsumption(OLD).selectLogs(Set.of(topic)))
                    .isEmpty();
        });
        rig.pollInterval = interval;
    }

    /** Reads as Flink does, with a default consumer that commits when it is closed. */
    private void readFromCheckpoint(KafkaLayout cluster, long checkpoint, int endValue) {
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "flink"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(EVENTS));
            consumer.seek(EVENTS, checkpoint);
            while (!received.contains(endValue - 1)) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> received.add(Integer.valueOf(record.value())));
            }
        }
    }

    private static Producer<String, String> createDefaultProducer(String servers) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer());
    }

    private static void write(Producer<String, String> producer, String topic, int firstValue, int endValue) {
        for (int value = firstValue; value < endValue; value++) {
            var unused = producer.send(new ProducerRecord<>(topic, String.valueOf(value)));
        }
        producer.flush();
    }

    private CutoverRig prepare(Optional<String> prefix, String topic) {
        createTopic(topic);
        return createRig(prefix, "shop, writes: [" + topic + "]", "mail, groups: [" + topic + "]");
    }

    private void createTopic(String topic) {
        List.of(OLD, NEW).forEach(side -> kafka.connections()
                .getTopicAdminForSide(kafka.cluster(), side)
                .createTopics(List.of(new TopicDefinition(topic, 1, 1, Map.of()))));
    }

    private CutoverRig createRig(Optional<String> prefix, String... applications) {
        CutoverRig rig = new CutoverRig(prefix);
        rig.cluster = kafka.cluster();
        rig.clusterFactory = context -> new LiveClusterPair(kafka.connections(), reconciler, context);
        rig.declare(applications);
        return rig;
    }

    private void moveReader(CutoverRig rig, KafkaLayout to) {
        answer(rig, "mail", "STOP");
        answer(rig, "mail", "START");
        readTwo(rig, to);
    }

    private void readTwo(CutoverRig rig, KafkaLayout cluster) {
        try (var reader = subscribe(cluster, "mirrored")) {
            read(reader, 2);
            await().atMost(TIMEOUT)
                    .ignoreException(UnreachableKafkaException.class)
                    .untilAsserted(rig::settle);
        }
    }

    private static void answer(CutoverRig rig, String application, String action) {
        await().atMost(TIMEOUT)
                .ignoreException(UnreachableKafkaException.class)
                .untilAsserted(() -> rig.answer(application, action));
    }

    private static Consumer<String, String> subscribe(KafkaLayout cluster, String topic) {
        Consumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "group.id",
                        topic,
                        "auto.offset.reset",
                        "earliest",
                        "isolation.level",
                        "read_committed",
                        "max.poll.records",
                        1),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private void read(Consumer<String, String> consumer, int count) {
        int total = received.size() + count;
        while (consumer.assignment().isEmpty() || received.size() < total) {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> received.add(Integer.valueOf(record.value())));
        }
        consumer.commitSync();
    }

    /** Each record has a transaction of its own, so that its offset differs from that of its copy. */
    private void send(KafkaLayout cluster, String topic, int count) throws Exception {
        for (int index = 0; index < count; index++) {
            try (var producer = beginTransaction(cluster, topic)) {
                producer.commitTransaction();
            }
        }
    }

    private Producer<String, String> beginTransaction(KafkaLayout cluster, String topic) throws Exception {
        Producer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "transactional.id",
                        topic,
                        "transaction.timeout.ms",
                        600_000),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, String.valueOf(sent++))).get();
        return producer;
    }
}
