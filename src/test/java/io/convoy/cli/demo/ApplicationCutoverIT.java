package io.convoy.cli.demo;

import static io.convoy.cli.demo.ExistingClusterRig.FILES;
import static io.convoy.cli.demo.ExistingClusterRig.FROM;
import static io.convoy.cli.demo.ExistingClusterRig.NEW;
import static io.convoy.cli.demo.ExistingClusterRig.OLD;
import static io.convoy.cli.demo.ExistingClusterRig.TO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.existing.TenantCluster;
import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import io.convoy.inventory.applications.Application;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.servers.LabKafkaClientFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * The packaged Convoy moves applications one by one into a cluster that has a topic policy, restricted rights and another
 * tenant. The shop writes visits, which a Kafka Streams counter and the lagging reports read. An undeclared producer writes
 * orders, which the audit reads. Both producers abort every third transaction.
 */
@Tag("nightly")
@Timeout(900)
@org.junit.jupiter.api.TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApplicationCutoverIT {

    private static final int LAG = 50_000;
    private static final int PORTION = 1_234;
    private static final int UNLIMITED = Integer.MAX_VALUE;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String APPLICATIONS = """
            applications:
              - {name: shop, owner: {team: sales}, clusters: [ledger], writes: [visits]}
              - {name: counter, owner: {team: insights}, clusters: [ledger], groups: [counter], writes: [counts]}
              - {name: reports, owner: {team: insights}, clusters: [ledger], groups: [reports]}
              - {name: audit, owner: {team: finance}, clusters: [ledger], groups: [audit]}
            """;

    private final NumberProducer visits = new NumberProducer("visits");
    private final NumberProducer orders = new NumberProducer("orders");
    private final ClientProcess counter = new ClientProcess(FILES, "counter");
    private final ClientProcess reports = new ClientProcess(FILES, "reports");
    private final ClientProcess audit = new ClientProcess(FILES, "audit");
    private final ExistingClusterRig rig = new ExistingClusterRig(visits, orders, counter, reports, audit);
    private TenantCluster destination;
    private TestConvoy convoy;
    private int runCount;

    @BeforeAll
    void startClustersAndApplications() throws Exception {
        destination = rig.startClusters();
        KafkaClusterPair.createTopic("visits", NumberProducer.PARTITIONS, Map.of());
        KafkaClusterPair.createTopic("orders", NumberProducer.PARTITIONS, Map.of());
        KafkaClusterPair.createTopic("counts", 1, Map.of("cleanup.policy", "compact"));
        visits.start(OLD, LAG + 3 * PORTION);
        orders.start(OLD, 0);
        counter.startCounter(OLD);
        reports.startReader(OLD, "visits", PORTION);
        audit.startReader(OLD, "orders", UNLIMITED);
        convoy = rig.startConvoy("strategy: kafka-mirror-maker");
        convoy.client().putYaml("/applications", APPLICATIONS.getBytes(StandardCharsets.UTF_8));
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> sumCounts(OLD) > LAG);
    }

    @AfterAll
    void stopEverything() {
        rig.close();
    }

    @Test
    @Order(1)
    void aRollbackReturnsAConsumerAndLeavesTheDestinationAsItWas() throws Exception {
        List<String> before = destination.describeAll();
        RunOperator operator = RunOperator.start(convoy, ++runCount);
        ApplicationOwners owners = new ApplicationOwners(convoy, operator);
        operator.followTo("move-consumers");
        owners.answer("reports", "STOP", FROM, reports::stop);
        owners.answer("reports", "START", TO, () -> reports.startReader(NEW, "visits", PORTION));
        owners.awaitProven("reports");
        reports.awaitCount(2 * PORTION);

        operator.rollBack();
        owners.answer("audit", "START", FROM, () -> {});
        owners.answer("reports", "STOP", TO, reports::stop);
        owners.answer("reports", "START", FROM, () -> reports.startReader(OLD, "visits", PORTION));

        assertThat(operator.followToEnd().path("state").asText()).isEqualTo("ROLLED_BACK");
        assertThat(destination.describeAll()).isEqualTo(before);
        reports.awaitCount(3 * PORTION);
        reports.assertConsecutive();
    }

    @Test
    @Order(2)
    void applicationsMoveIndependentlyAndNoRecordIsSkippedRereadOrReordered() throws Exception {
        List<String> tenant = destination.describeTenant();
        RunOperator operator = RunOperator.start(convoy, ++runCount);
        ApplicationOwners owners = new ApplicationOwners(convoy, operator);
        operator.followTo("move-consumers");
        owners.answer("reports", "STOP", FROM, reports::stop);
        assertThat(visits.count() - reports.readNumbers().size()).isGreaterThanOrEqualTo(LAG);
        owners.answer("reports", "START", TO, () -> reports.startReader(NEW, "visits", UNLIMITED));
        owners.awaitProven("reports");
        operator.confirmCurrentStep();
        operator.followTo("move-applications");
        killWorkerInATransaction();

        // The audit has not answered yet, and holds up only the producer of its own topic.
        owners.answer("counter", "STOP", FROM, counter::stop);
        owners.answer("counter", "START", TO, () -> counter.startCounter(NEW));
        assertThatThrownBy(() -> owners.goBack("counter")).hasMessageContaining("nothing copies records back");
        owners.answer("shop", "STOP", FROM, visits::stop);
        operator.killAndRestartConvoy();
        owners.answer("shop", "START", TO, () -> visits.start(NEW, 0));
        owners.awaitProven("shop");
        owners.awaitDetail(Application.UNCLAIMED_PRODUCERS, "Moves after audit");

        moveAudit(owners, FROM, TO, NEW);
        owners.awaitProven("audit");
        owners.goBack("audit");
        moveAudit(owners, TO, FROM, OLD);
        moveAudit(owners, FROM, TO, NEW);
        owners.awaitProven("audit");
        owners.answer(Application.UNCLAIMED_PRODUCERS, "STOP", FROM, orders::stop);
        owners.answer(Application.UNCLAIMED_PRODUCERS, "START", TO, () -> orders.start(NEW, 0));

        assertThat(operator.followToEnd().path("state").asText()).isEqualTo("SUCCEEDED");
        assertEveryRecordWasProcessedOnce();
        assertThat(destination.describeTenant()).isEqualTo(tenant);
        assertThat(convoy.isAuditIntact()).isTrue();
    }

    private void moveAudit(ApplicationOwners owners, String from, String to, String servers) throws Exception {
        owners.answer("audit", "STOP", from, audit::stop);
        owners.answer("audit", "START", to, () -> {
            int before = audit.readNumbers().size();
            audit.startReader(servers, "orders", UNLIMITED);
            audit.awaitCount(before + 1);
        });
    }

    private void killWorkerInATransaction() {
        LabNode worker = TestLab.lab().directory().nodes().stream()
                .filter(node -> node.address().equals(TenantCluster.WORKER_ADDRESS))
                .findFirst()
                .orElseThrow();
        TopicPartition partition = new TopicPartition("visits", 0);
        await().atMost(TIMEOUT)
                .until(() -> destination
                        .admin()
                        .describeProducers(List.of(partition))
                        .partitionResult(partition)
                        .get()
                        .activeProducers()
                        .stream()
                        .anyMatch(producer ->
                                producer.currentTransactionStartOffset().isPresent()));
        worker.kill();
    }

    @SuppressWarnings("SystemOut")
    private void assertEveryRecordWasProcessedOnce() throws Exception {
        visits.stop();
        orders.stop();
        reports.awaitCount(visits.count());
        audit.awaitCount(orders.count());
        await().atMost(TIMEOUT).until(() -> sumCounts(NEW) >= visits.count());
        for (ClientProcess client : List.of(reports, audit, counter)) {
            client.stop();
        }
        assertThat(reports.assertConsecutive()).isEqualTo(visits.count());
        assertThat(audit.assertConsecutive()).isEqualTo(orders.count());
        assertThat(readCounts(NEW))
                .isEqualTo(IntStream.range(0, visits.count())
                        .boxed()
                        .collect(Collectors.groupingBy(number -> String.valueOf(number % 10), Collectors.counting())));
        System.out.println(visits.count() + " visits and " + orders.count() + " orders were each processed once");
    }

    private static long sumCounts(String servers) {
        return readCounts(servers).values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the last count of each digit, and asserts that each has only ever grown. */
    private static Map<String, Long> readCounts(String servers) {
        TopicPartition partition = new TopicPartition("counts", 0);
        Map<String, Long> counts = new TreeMap<>();
        try (var consumer = new LabKafkaClientFactory(servers).createReadCommittedConsumer()) {
            consumer.assign(List.of(partition));
            long end = Collections.max(consumer.endOffsets(List.of(partition)).values());
            while (consumer.position(partition) < end) {
                for (var update : consumer.poll(Duration.ofMillis(200))) {
                    String digit = new String(update.key(), StandardCharsets.UTF_8);
                    long count = Long.parseLong(new String(update.value(), StandardCharsets.UTF_8));
                    assertThat(count).isGreaterThan(counts.getOrDefault(digit, 0L));
                    counts.put(digit, count);
                }
            }
        }
        return counts;
    }
}
