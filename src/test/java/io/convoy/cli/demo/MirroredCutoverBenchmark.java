package io.convoy.cli.demo;

import static org.awaitility.Awaitility.await;

import io.convoy.cli.client.Sleeper;
import io.convoy.engine.kafka.planning.SecuredListeners;
import io.convoy.engine.kafka.twoclusters.DelayingProxy;
import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Measures, through the packaged server, a move into an existing cluster with 1,000 written partitions. Convoy and MirrorMaker log in to both
 * clusters with SCRAM, through proxies that count connections, and the source is 70 ms away. It asserts no timings.
 */
@Timeout(3000)
class MirroredCutoverBenchmark {
    private static final int PARTITIONS = Integer.getInteger("convoy.partitions", 1_000);
    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final DemoDirectory DIRECTORY = new DemoDirectory(TestLab.DIRECTORY);
    private static final Path SECRETS = TestLab.DIRECTORY.resolve("lab-secrets");
    private static final KafkaLayout SOURCE = createLayout("dc_from", "127.22.1");
    private static final KafkaLayout DESTINATION = createLayout("dc_to", "127.22.2");
    private static final String ACCESS =
            "{contactPoints: ['%s:9096'], securityProtocol: SASL_PLAINTEXT, saslMechanism: SCRAM-SHA-512, credentials: 'file:"
                    + SECRETS.resolve("ledger") + "'}";
    private static final String INVENTORY =
            """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: lab
            defaults: {environment: development, provider: lab, region: loopback}
            clusters:
              - name: ledger
                kind: kafka
                version: 4.3.1
                metadata: {mode: kraft}
                datacenters: [{name: dc_from, nodes: [{name: dc-from-1, address: 127.22.1.1, rack: dc_from-r1}]}]
                access: %s
                target:
                  strategy: kafka-mirror-maker
                  existing: true
                  datacenters: [{name: dc_to}]
                  access: %s
                  workers: [{name: mirror-1, address: 127.22.3.1}]
            """.formatted(ACCESS.formatted("127.22.1.1"), ACCESS.formatted("127.22.2.1"));
    private static final String APPLICATIONS = "applications: [{name: shop, clusters: [ledger], writes: ['*']}]";

    private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();

    @Test
    void measureConnectionsAndPause() throws Exception {
        TestLab.stopSource();
        deleteNodes();
        DIRECTORY.deleteServerData();
        writeSecrets();
        CompletableFuture<Void> clusters = CompletableFuture.allOf(start(SOURCE), start(DESTINATION));
        try (TestConvoy convoy = new TestConvoy(
                        DIRECTORY, SOURCE.cluster(), Map.of("CONVOY_SECRETS_DIRECTORIES", SECRETS.toString()));
                DelayingProxy far = new DelayingProxy("127.22.1.1", 9096, 9095, Duration.ofMillis(70));
                DelayingProxy near = new DelayingProxy("127.22.2.1", 9096, 9095, Duration.ZERO)) {
            clusters.join();
            measure(convoy, () -> far.countConnections() + near.countConnections());
        } finally {
            load.shutdownNow();
            clusters.whenComplete((started, failure) -> deleteNodes()).join();
        }
    }

    private void measure(TestConvoy convoy, IntSupplier connections) throws Exception {
        try (Admin source = KafkaClusterPair.createAdmin(SOURCE);
                Admin destination = KafkaClusterPair.createAdmin(DESTINATION);
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", SOURCE.bootstrapServers()),
                        new StringSerializer(),
                        new StringSerializer())) {
            SecuredListeners.addUser(source);
            SecuredListeners.addUser(destination);
            KafkaClusterPair.createTopic("wide", PARTITIONS, Map.of());
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> readEnd(source, "wide") == 0);
            Runnable write = () -> IntStream.range(0, PARTITIONS).forEach(partition -> {
                var unused = producer.send(new ProducerRecord<>(
                        "wide", partition, null, Instant.now().toString()));
            });
            write.run();
            convoy.importInventory(INVENTORY.getBytes(StandardCharsets.UTF_8));
            convoy.client().putYaml("/applications", APPLICATIONS.getBytes(StandardCharsets.UTF_8));
            RunOperator operator = RunOperator.start(convoy, 1);
            operator.followTo("move-applications");
            awaitQuestion(convoy, operator, "STOP");
            var writing = load.scheduleWithFixedDelay(write, 0, 5, TimeUnit.SECONDS);

            for (int minute = 0; minute < 2; minute++) {
                int before = connections.getAsInt();
                Sleeper.sleep(Duration.ofMinutes(1));
                report("new connections in a minute: " + (connections.getAsInt() - before));
            }
            writing.cancel(false);
            load.submit(write).get();
            producer.flush();
            measurePause(convoy, operator);

            KafkaClusterPair.createTopic("late", 1, Map.of());
            producer.send(new ProducerRecord<>("late", "first")).get();
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(2))
                    .ignoreExceptions()
                    .until(() -> readEnd(destination, "late") > 0);
            report("the new topic is copied");
            convoy.client().put(operator.path() + "/tuning", Map.of("throttle", "512KiB"));
            await().atMost(TIMEOUT)
                    .until(() -> source.describeClientQuotas(ClientQuotaFilter.all())
                                    .entities()
                                    .get()
                                    .size()
                            == 4);
            measureThrottledCopy(producer, destination);
        }
    }

    private static void measurePause(TestConvoy convoy, RunOperator operator) {
        Duration cpu = convoy.readCpuTime();
        Instant stopped = Instant.now();
        convoy.client().post(operator.path() + "/applications/shop/answers", Map.of("answer", "done"));
        awaitQuestion(convoy, operator, "START");
        report("from stopped to the request to start: " + Duration.between(stopped, Instant.now())
                + "; the server's CPU: " + convoy.readCpuTime().minus(cpu));
    }

    private static void measureThrottledCopy(KafkaProducer<String, String> producer, Admin destination)
            throws Exception {
        int records = 64;
        Instant start = Instant.now();
        for (int index = 0; index < records; index++) {
            producer.send(new ProducerRecord<>("late", "x".repeat(128 << 10))).get();
        }
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> readEnd(destination, "late") > records);
        report("about 8 MiB at 128 KiB/s for one task: " + Duration.between(start, Instant.now()));
    }

    private static long readEnd(Admin admin, String topic) throws Exception {
        TopicPartition first = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(first, OffsetSpec.latest()))
                .partitionResult(first)
                .get()
                .offset();
    }

    private static void awaitQuestion(TestConvoy convoy, RunOperator operator, String action) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> convoy.client()
                                .get(operator.path() + "/applications")
                                .path("items"),
                        rows -> TestConvoy.streamItems(rows)
                                .anyMatch(row -> row.path("application")
                                                .asText()
                                                .equals("shop")
                                        && row.at("/question/action").asText().equals(action)));
    }

    private static void report(String text) {
        System.out.println("BENCH " + Instant.now() + " " + text + " (load average "
                + ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage() + ")");
    }

    private static KafkaLayout createLayout(String datacenter, String subnet) {
        Map<String, String> settings = new TreeMap<>(ClicksAndViews.SINGLE_BROKER_SETTINGS);
        String listeners = "PLAINTEXT://%1$s.1:9092,CONTROLLER://%1$s.1:9093,SCRAM://%1$s.1".formatted(subnet);
        settings.put("listeners", listeners + ":9095");
        settings.put("advertised.listeners", listeners + ":9096");
        settings.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SCRAM:SASL_PLAINTEXT");
        settings.put("listener.name.scram.sasl.enabled.mechanisms", "SCRAM-SHA-512");
        settings.put(
                "listener.name.scram.scram-sha-512.sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required;");
        return KafkaLayout.newCluster(datacenter.equals("dc_from") ? "ledger" : "platform", datacenter, subnet, 1)
                .withSettings(settings);
    }

    private static CompletableFuture<Void> start(KafkaLayout layout) {
        return CompletableFuture.runAsync(TestLab.lab().defineKafkaCluster(layout.cluster(), layout.orders())::start);
    }

    private static void deleteNodes() {
        KafkaClusterPair.deleteNodes();
        TestLab.lab().directory().nodes().stream()
                .filter(node -> DESTINATION.addresses().contains(node.address()))
                .forEach(LabNode::retire);
    }

    private static void writeSecrets() throws IOException {
        Files.createDirectories(SECRETS);
        Files.writeString(SECRETS.resolve("ledger"), SecuredListeners.USER + ":" + SecuredListeners.PASSWORD);
        Files.writeString(SECRETS.resolve("ledger.user"), SecuredListeners.USER);
        Files.writeString(SECRETS.resolve("ledger.password"), SecuredListeners.PASSWORD);
    }
}
