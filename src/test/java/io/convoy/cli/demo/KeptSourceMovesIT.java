package io.convoy.cli.demo;

import static io.convoy.cli.demo.ExistingClusterRig.FILES;
import static io.convoy.cli.demo.ExistingClusterRig.FROM;
import static io.convoy.cli.demo.ExistingClusterRig.NEW;
import static io.convoy.cli.demo.ExistingClusterRig.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.ClusterName;
import io.convoy.engine.kafka.existing.ServiceAuthorizer;
import io.convoy.engine.kafka.existing.TenantCluster;
import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import io.convoy.lab.nodes.KafkaLayout;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The packaged Convoy leaves sources that keep running: one that moves in parts, and an imitated managed service. */
@Tag("nightly")
@Timeout(1800)
class KeptSourceMovesIT {
    private static final String MIRROR_MAKER = "strategy: kafka-mirror-maker\norderMatters: true\n";
    private static final String CANARY = "__amazon_msk_canary";
    private static final String CANARY_GROUP = "amazon.msk.canary.group.broker-1";
    private static final KafkaLayout ANALYTICS = KafkaLayout.newCluster("analytics", "dc_analytics", "127.22.5", 1);
    private static final String DRAIN_OUT = """
            strategy: kafka-drain-out
            orderMatters: true
            existing: true
            access: {contactPoints: ["127.22.5.1:9092"]}
            """;

    private final ExistingClusterRig rig = new ExistingClusterRig();

    /** A topic with its producer and its consumer. */
    private record Clients(String topic, NumberProducer writer, ClientProcess reader) {
        void read(String servers) throws IOException {
            reader.startReader(servers, topic, Integer.MAX_VALUE);
        }

        void awaitNewRecord() {
            reader.awaitCount(writer.count() + 1);
        }

        void assertEachRecordReadOnce() throws Exception {
            awaitNewRecord();
            writer.stop();
            reader.awaitCount(writer.count());
            reader.stop();
            assertThat(reader.assertConsecutive()).isEqualTo(writer.count());
        }
    }

    @AfterEach
    void stopEverything() {
        rig.close();
    }

    @Test
    void aSourceMovesInTwoPartsToTwoClustersWhileAThirdWorkloadStays() throws Exception {
        TenantCluster platform = rig.startClusters();
        rig.addCluster(ANALYTICS);
        Clients orders = startClients("orders", "audit");
        Clients clicks = startClients("clicks", "reports");
        Clients legacy = startClients("orders.legacy", "accounting");
        try (Admin source = KafkaClusterPair.createAdmin(KafkaClusterPair.SOURCE);
                Admin analytics = KafkaClusterPair.createAdmin(ANALYTICS)) {
            createTopic(analytics, "clicks");
            Map<String, Uuid> sourceTopics = readTopicIds(source);
            Map<String, Uuid> declaredTopics = readTopicIds(analytics);
            TestConvoy convoy = rig.startConvoy(MIRROR_MAKER + "topics: {include: ['orders*'], exclude: ['*.legacy']}");
            ExistingClusterRig.importEntry(convoy, "clicks", DRAIN_OUT + "topics: {exclude: [orders.legacy]}");
            assertThat(convoy.createPlan().toString()).contains("The entry clicks has the same source");
            ExistingClusterRig.importEntry(
                    convoy, "clicks", DRAIN_OUT + "topics: {include: [clicks]}\ngroups: {include: [reports]}");

            mirrorAfterAKillAndARollback(convoy, orders, platform);
            drainOut(convoy, clicks);

            legacy.assertEachRecordReadOnce();
            assertThat(readTopicIds(source)).isEqualTo(sourceTopics);
            assertThat(readTopicIds(analytics)).isEqualTo(declaredTopics);
            assertThat(readTopicIds(platform.admin())).containsOnlyKeys("orders", "other-payments");
            assertThat(listGroups(source)).containsExactlyInAnyOrder("audit", "reports", "accounting");
            assertThat(listGroups(analytics)).containsExactly("reports");
            assertThat(listGroups(platform.admin())).doesNotContain("reports", "accounting");
        }
    }

    @Test
    void aSourceThatRefusesItsLogDirectoriesAndHasACanaryMovesWithoutAnOverride() throws Exception {
        TenantCluster platform = rig.startClusters(Map.of("authorizer.class.name", ServiceAuthorizer.class.getName()));
        createTopic(platform.admin(), CANARY);
        Clients orders = startClients("orders", "audit");
        Clients canary = startClients(CANARY, CANARY_GROUP);
        platform.admin()
                .alterConsumerGroupOffsets(
                        CANARY_GROUP, Map.of(new TopicPartition(CANARY, 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        TestConvoy convoy = rig.startConvoy(MIRROR_MAKER);
        assertThat(convoy.createPlan().toString())
                .contains("refuses DescribeLogDirs", "refuses DescribeQuorum", "refuses DescribeConfigs of brokers");

        JsonNode run = mirrorAfterAKillAndARollback(convoy, orders, platform);

        assertThat(run.toString()).contains("refuses DescribeLogDirs");
        canary.assertEachRecordReadOnce();
    }

    private JsonNode mirrorAfterAKillAndARollback(TestConvoy convoy, Clients clients, TenantCluster destination)
            throws Exception {
        List<String> before = destination.describeAll();
        RunOperator first = RunOperator.start(convoy, 1);
        moveReader(first, clients);
        first.killAndRestartConvoy();
        clients.reader().stop();
        first.rollBack();
        assertThat(first.followToEnd().path("state").asText()).isEqualTo("ROLLED_BACK");
        clients.read(OLD);
        clients.awaitNewRecord();
        assertThat(destination.describeAll()).isEqualTo(before);

        RunOperator second = RunOperator.start(convoy, 2);
        moveReader(second, clients);
        moveWriter(second, clients, NEW);
        return finish(second, clients);
    }

    private void drainOut(TestConvoy convoy, Clients old) throws Exception {
        convoy.selectCluster(new ClusterName("clicks"));
        Clients moved = new Clients(old.topic(), old.writer(), new ClientProcess(FILES, "reports"));
        rig.addClient(moved.reader());
        RunOperator operator = RunOperator.start(convoy, convoy.createPlan(), 1, "clicks");
        operator.followTo("consumers-read-both");
        moved.read(ANALYTICS.bootstrapServers());
        moveWriter(operator, moved, ANALYTICS.bootstrapServers());
        operator.followTo("leave-" + FROM);
        old.reader().stop();
        finish(operator, moved);
    }

    private static void moveReader(RunOperator operator, Clients clients) throws Exception {
        operator.followTo("stop-consumers");
        clients.reader().stop();
        operator.followTo("start-consumers");
        clients.read(NEW);
        operator.followTo("point-of-no-return");
        clients.awaitNewRecord();
    }

    private static void moveWriter(RunOperator operator, Clients clients, String servers) throws Exception {
        operator.followTo("stop-producers");
        clients.writer().stop();
        operator.followTo("start-producers");
        clients.writer().start(servers, 0);
    }

    private static JsonNode finish(RunOperator operator, Clients clients) throws Exception {
        JsonNode run = operator.followToEnd();
        assertThat(run.path("state").asText()).isEqualTo("SUCCEEDED");
        clients.assertEachRecordReadOnce();
        return run;
    }

    private Clients startClients(String topic, String group) throws Exception {
        KafkaClusterPair.createTopic(topic, NumberProducer.PARTITIONS, Map.of());
        Clients clients = new Clients(topic, new NumberProducer(topic), new ClientProcess(FILES, group));
        rig.addClient(clients.writer());
        rig.addClient(clients.reader());
        clients.writer().start(OLD, 0);
        clients.read(OLD);
        clients.awaitNewRecord();
        return clients;
    }

    private static void createTopic(Admin admin, String name) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, NumberProducer.PARTITIONS, (short) 1)))
                .all()
                .get();
        await().atMost(Duration.ofMinutes(1)).until(() -> readTopicIds(admin).containsKey(name));
    }

    private static Map<String, Uuid> readTopicIds(Admin admin) throws Exception {
        return admin.listTopics().listings().get().stream()
                .collect(Collectors.toMap(TopicListing::name, TopicListing::topicId));
    }

    private static List<String> listGroups(Admin admin) throws Exception {
        return admin.listGroups().all().get().stream()
                .map(GroupListing::groupId)
                .toList();
    }
}
