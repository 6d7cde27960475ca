package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.services.ConnectWorker;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.servers.LabKafkaClientFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The packaged Convoy moves Kafka 2.4 on ZooKeeper, and static quorums of 3.3 and 3.9, to second clusters. See {@link SecondClusterMove} for the course of each move. */
@Tag("nightly")
@Timeout(2400)
class SecondClusterMovesIT {

    private static final DemoDirectory DIRECTORY = new DemoDirectory(TestLab.DIRECTORY);
    private static final Path FILES = TestLab.DIRECTORY.resolve("second-cluster");
    private static final String MIRROR = MirrorMakerPlanBuilder.STRATEGY;
    private static final String DRAIN = DrainOutPlanBuilder.STRATEGY;
    private static final String KAFKA_4 = KafkaLayout.DEFAULT_VERSION;
    private static final String CONNECT_STEP = "-service-" + ConnectWorker.GROUP;

    private final SecondClusterMove mirror24 = new SecondClusterMove("mirror24", "2.4.1", "127.35.1");
    private final SecondClusterMove mirror33 = new SecondClusterMove("mirror33", "3.3.2", "127.35.2");
    private final SecondClusterMove mirror39 = new SecondClusterMove("mirror39", "3.9.2", "127.35.3");
    private final SecondClusterMove drain24 = new SecondClusterMove("drain24", "2.4.1", "127.35.4");
    private final SecondClusterMove drain33 = new SecondClusterMove("drain33", "3.3.2", "127.35.5");
    private final SecondClusterMove drain39 = new SecondClusterMove("drain39", "3.9.2", "127.35.6");

    @BeforeEach
    void clear() {
        TestLab.stopSource();
        DIRECTORY.deleteServerData();
        LabFiles.deleteTree(FILES);
    }

    @AfterEach
    void deleteNodes() {
        Stream.of(mirror24, mirror33, mirror39, drain24, drain33, drain39)
                .flatMap(move -> move.listNodes().stream())
                .forEach(LabNode::retire);
    }

    @Test
    void oldClustersAreRolledBackAndMovedByBothStrategies() throws Exception {
        try (KafkaLogins logins = new KafkaLogins(FILES.resolve("logins"));
                TestConvoy server =
                        new TestConvoy(DIRECTORY, new ClusterName(mirror39.name()), logins.convoyEnvironment())) {
            ParallelMoves convoy = new ParallelMoves(server);
            convoy.runAll(Map.of(
                    mirror24.name(), () -> move(convoy, mirror24, MIRROR, "3.9.2"),
                    mirror33.name(), () -> mirrorWithConnectAndSchemas(convoy, mirror33),
                    mirror39.name(), () -> mirrorFromOAuthToKerberos(convoy, mirror39, logins),
                    drain24.name(), () -> move(convoy, drain24, DRAIN, KAFKA_4),
                    drain33.name(), () -> move(convoy, drain33, DRAIN, KAFKA_4),
                    drain39.name(), () -> drainWithConnect(convoy, drain39)));
        }
    }

    private static void move(ParallelMoves convoy, SecondClusterMove move, String strategy, String newVersion)
            throws Exception {
        move.startSource(Map.of());
        move.importInventory(convoy, "strategy: " + strategy + ", version: " + newVersion);
        move.rollBackAndMove(convoy, strategy, newVersion, () -> {});
    }

    /** The inventory names no strategy, so Convoy must recognise the static quorum. The registry is imitated by the records of its topic. */
    private static void mirrorWithConnectAndSchemas(ParallelMoves convoy, SecondClusterMove move) throws Exception {
        move.startSource(Map.of());
        writeSchema(move.oldBootstrap());
        // Connect writes to its own topics in the destination.
        move.allowRereads();
        try (ConnectWorker worker = new ConnectWorker(FILES.resolve("connect"), move.oldAddress())) {
            startConnectors(worker, move.oldBootstrap());
            move.on("stop" + CONNECT_STEP, worker::stop);
            move.on("start" + CONNECT_STEP, () -> worker.start(move.newBootstrap()));
            move.on("undo start" + CONNECT_STEP, worker::stop);
            move.on("undo stop" + CONNECT_STEP, () -> worker.start(move.oldBootstrap()));
            move.importInventory(
                    convoy,
                    "version: " + KAFKA_4 + ", services: [{name: files, kind: connect, url: '" + worker.url() + "'}]");

            List<String> evidence =
                    move.rollBackAndMove(convoy, MIRROR, KAFKA_4, () -> worker.passLine("after the rollback"));

            worker.passLine("after the move");
            assertThat(readLines(move.newBootstrap()))
                    .as("the source connector kept its offset")
                    .containsExactly("before", "after the rollback", "after the move");
            assertThat(evidence)
                    .contains(
                            "The Kafka Connect cluster files runs in new with its 2 connectors",
                            "The schema registry _schemas has its 1 schema version with the same id and text at the topic _schemas in new");
        }
    }

    private static void drainWithConnect(ParallelMoves convoy, SecondClusterMove move) throws Exception {
        move.startSource(Map.of());
        move.importInventory(convoy, "strategy: " + DRAIN);
        try (ConnectWorker oldWorker = new ConnectWorker(FILES.resolve("old-connect"), move.oldAddress());
                ConnectWorker newWorker = new ConnectWorker(FILES.resolve("new-connect"), move.newAddress())) {
            move.on("stop" + CONNECT_STEP, oldWorker::stop);
            move.on("start" + CONNECT_STEP, () -> {
                newWorker.start(move.newBootstrap());
                newWorker.createSource("STOPPED");
                newWorker.createSink();
            });

            List<String> evidence = move.rollBackAndMove(convoy, DRAIN, "3.9.2", () -> {
                startConnectors(oldWorker, move.oldBootstrap());
                assertThat(move.createPlan(convoy).toString())
                        .contains("The Kafka Connect cluster files runs on", "Convoy cannot compare its connectors");
                move.importInventory(
                        convoy,
                        "strategy: %s, services: [{name: files, kind: connect, url: '%s', newUrl: '%s'}]"
                                .formatted(DRAIN, oldWorker.url(), newWorker.url()));
            });

            assertThat(evidence)
                    .contains(
                            "The Kafka Connect cluster files runs in new with its 2 connectors",
                            "The Kafka Connect cluster files has stopped in old");
        }
    }

    private static void mirrorFromOAuthToKerberos(ParallelMoves convoy, SecondClusterMove move, KafkaLogins logins)
            throws Exception {
        String old = move.oldAddress();
        move.startSource(logins.createBrokerSettings(old));
        String target = "version: %s, settings: %s, access: %s"
                .formatted(
                        KAFKA_4,
                        logins.createTargetSettings(move.newAddress()),
                        logins.kerberosAccess(move.newAddress(), "convoy", "convoy.keytab"));
        SoftAssertions softly = new SoftAssertions();
        Map.of(
                        logins.oauthAccess(old, "wrong"), "Convoy got no token from .* The response code 401",
                        logins.kerberosAccess(old, "convoy", "stale.keytab"),
                                "Convoy got no Kerberos ticket for convoy@LAB.TEST with access.kerberos.keytab .*Pre-authentication",
                        logins.kerberosAccess(old, "stranger", "convoy.keytab"), "has no key for stranger@LAB.TEST")
                .forEach((access, reason) -> {
                    move.importInventory(convoy, access, "strategy: " + MIRROR + ", " + target);
                    softly.assertThat(String.join("\n", SecondClusterMove.listBlockers(move.createPlan(convoy))))
                            .containsPattern(reason)
                            .doesNotContain("not-the-secret");
                });
        move.importInventory(convoy, logins.oauthAccess(old, "oauth"), target);

        List<String> evidence = move.rollBackAndMove(convoy, MIRROR, KAFKA_4, () -> {});

        softly.assertThat(evidence
                        + convoy.client()
                                .get("/clusters/" + move.name() + "/plans/latest")
                                .toString()
                        + Files.readString(DIRECTORY.serverLog()))
                .doesNotContain(KafkaLogins.CLIENT_SECRET, "not-the-secret");
        softly.assertAll();
    }

    private static void startConnectors(ConnectWorker worker, String bootstrap) throws Exception {
        createTopic(bootstrap, ConnectWorker.TOPIC, "delete");
        worker.start(bootstrap);
        worker.createSource("RUNNING");
        worker.createSink();
        worker.passLine("before");
    }

    private static List<String> readLines(String bootstrap) {
        List<TopicPartition> partition = List.of(new TopicPartition(ConnectWorker.TOPIC, 0));
        List<String> lines = new ArrayList<>();
        try (var consumer = new LabKafkaClientFactory(bootstrap).createReadCommittedConsumer()) {
            consumer.assign(partition);
            while (consumer.position(partition.get(0))
                    < Collections.max(consumer.endOffsets(partition).values())) {
                consumer.poll(Duration.ofMillis(500))
                        .forEach(line -> lines.add(new String(line.value(), StandardCharsets.UTF_8)));
            }
        }
        return lines;
    }

    private static void writeSchema(String bootstrap) throws Exception {
        createTopic(bootstrap, "_schemas", "compact");
        try (var producer = new LabKafkaClientFactory(bootstrap).createProducer(Map.of())) {
            producer.send(new ProducerRecord<>(
                            "_schemas",
                            "{\"keytype\":\"SCHEMA\",\"subject\":\"lines-value\",\"version\":1,\"magic\":1}"
                                    .getBytes(StandardCharsets.UTF_8),
                            "{\"subject\":\"lines-value\",\"version\":1,\"id\":7,\"schema\":\"\\\"string\\\"\",\"deleted\":false}"
                                    .getBytes(StandardCharsets.UTF_8)))
                    .get();
        }
    }

    private static void createTopic(String bootstrap, String name, String cleanupPolicy) throws Exception {
        try (Admin admin = new LabKafkaClientFactory(bootstrap).createAdmin(Duration.ofMinutes(1))) {
            admin.createTopics(
                            List.of(new NewTopic(name, 1, (short) 1).configs(Map.of("cleanup.policy", cleanupPolicy))))
                    .all()
                    .get();
        }
    }
}
