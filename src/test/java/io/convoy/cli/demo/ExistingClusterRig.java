package io.convoy.cli.demo;

import io.convoy.engine.kafka.existing.ServiceAuthorizer;
import io.convoy.engine.kafka.existing.TenantCluster;
import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.ServerPlugins;
import io.convoy.lab.nodes.TestLab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Assertions;

/** The packaged Convoy, a source of one broker, and a {@link TenantCluster} as its destination. */
final class ExistingClusterRig implements AutoCloseable {
    static final Path FILES = TestLab.DIRECTORY.resolve("applications");
    static final String FROM = "dc_from";
    static final String TO = "dc_to";
    static final String OLD = KafkaClusterPair.SOURCE.bootstrapServers();
    static final String NEW = TenantCluster.bootstrapServers();

    private static final DemoDirectory DIRECTORY = new DemoDirectory(TestLab.DIRECTORY);
    private static final String INVENTORY = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: lab
            defaults: {environment: development, provider: lab, region: loopback}
            clusters:
              - name: %s
                kind: kafka
                version: 4.3.1
                metadata: {mode: kraft}
                datacenters: [{name: dc_from, nodes: [{name: dc-from-1, address: 127.22.1.1, rack: dc_from-r1}]}]
                access: {contactPoints: ["127.22.1.1:9092"]}
                target:
                  clientsQuiet: 10s
            """;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    /** The clients are closed before the clusters. */
    ExistingClusterRig(AutoCloseable... clients) {
        resources.addAll(List.of(clients));
    }

    void addClient(AutoCloseable client) {
        resources.addFirst(client);
    }

    /** Starts both clusters, and returns the destination. */
    TenantCluster startClusters() throws Exception {
        return startClusters(Map.of());
    }

    /** Starts the source with these further settings, and with {@link ServiceAuthorizer} if they name it. */
    TenantCluster startClusters(Map<String, String> sourceSettings) throws Exception {
        DIRECTORY.deleteServerData();
        LabFiles.deleteTree(FILES);
        Files.createDirectories(FILES);
        resources.add(KafkaClusterPair::deleteNodes);
        TenantCluster destination = TenantCluster.start("*", () -> {
            TestLab.stopSource();
            return startBroker(KafkaLayout.newCluster("ledger", FROM, "127.22.1", 1), sourceSettings);
        });
        resources.add(destination);
        return destination;
    }

    /** Starts another cluster of one broker, which has no authorizer. */
    void addCluster(KafkaLayout layout) throws IOException {
        resources.add(startBroker(layout, Map.of())::retire);
    }

    private static LabNode startBroker(KafkaLayout layout, Map<String, String> extraSettings) throws IOException {
        Map<String, String> settings = new TreeMap<>(ClicksAndViews.SINGLE_BROKER_SETTINGS);
        settings.putAll(extraSettings);
        LabNode broker = TestLab.lab()
                .defineKafkaCluster(
                        layout.cluster(), layout.withSettings(settings).orders())
                .nodes()
                .get(0);
        ServerPlugins.launchWith(ServiceAuthorizer.class, broker);
        broker.awaitReady(Duration.ofMinutes(5));
        return broker;
    }

    /** Imports an entry of the source under this name, with these keys of its target. */
    static void importEntry(TestConvoy convoy, String name, String targetKeys) {
        convoy.importInventory((INVENTORY.formatted(name) + targetKeys.indent(6)).getBytes(StandardCharsets.UTF_8));
    }

    /** Starts Convoy, and imports the cluster with these keys of its target, one to a line. */
    TestConvoy startConvoy(String targetKeys) {
        TestConvoy convoy = new TestConvoy(
                DIRECTORY,
                KafkaClusterPair.SOURCE.cluster(),
                Map.of(
                        "CONVOY_SECRETS_DIRECTORIES",
                        TestLab.DIRECTORY.resolve("lab-secrets").toString()));
        resources.addFirst(convoy);
        importEntry(convoy, "ledger", TenantCluster.targetYaml() + targetKeys);
        return convoy;
    }

    @Override
    public void close() {
        Assertions.assertAll(resources.stream().map(resource -> resource::close));
    }
}
