package io.convoy.cli.demo;

import io.convoy.engine.kafka.existing.TenantCluster;
import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.TestLab;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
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
              - name: ledger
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
        DIRECTORY.deleteServerData();
        LabFiles.deleteTree(FILES);
        Files.createDirectories(FILES);
        resources.add(KafkaClusterPair::deleteNodes);
        TenantCluster destination = TenantCluster.start("*", () -> {
            TestLab.stopSource();
            KafkaLayout source = KafkaLayout.newCluster("ledger", FROM, "127.22.1", 1)
                    .withSettings(ClicksAndViews.SINGLE_BROKER_SETTINGS);
            TestLab.lab().defineKafkaCluster(source.cluster(), source.orders()).start();
            return source;
        });
        resources.add(destination);
        return destination;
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
        convoy.importInventory(
                (INVENTORY + (TenantCluster.targetYaml() + targetKeys).indent(6)).getBytes(StandardCharsets.UTF_8));
        return convoy;
    }

    @Override
    public void close() {
        Assertions.assertAll(resources.stream().map(resource -> resource::close));
    }
}
