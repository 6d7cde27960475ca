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
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.plan.model.TopicSelection;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitLastRecords;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import io.convoy.migration.provision.ProvisionerSelector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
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
        answer(rig, "shop", "START");
        send(DESTINATION, "mirrored", 1);
        readTwo(rig, DESTINATION);

        assertThat(received).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
        assertThat(pollLastRecords.call()).isInstanceOf(Outcome.Done.class);
    }

    private CutoverRig prepare(Optional<String> prefix, String topic) {
        List.of(OLD, NEW).forEach(side -> kafka.connections()
                .getTopicAdminForSide(kafka.cluster(), side)
                .createTopics(List.of(new TopicDefinition(topic, 1, 1, Map.of()))));
        CutoverRig rig = new CutoverRig(prefix);
        rig.cluster = kafka.cluster();
        rig.clusterFactory = context -> new LiveClusterPair(kafka.connections(), reconciler, context);
        rig.declare("shop, writes: [" + topic + "]", "mail, groups: [" + topic + "]");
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
