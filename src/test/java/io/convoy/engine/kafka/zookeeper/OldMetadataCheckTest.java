package io.convoy.engine.kafka.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.RunId;
import io.convoy.common.base.TestProofs;
import io.convoy.inventory.importer.binding.InventorySnippets;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.PlannedServer;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.program.aftercare.InMemoryItemContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs against a real ZooKeeper server in this JVM. */
class OldMetadataCheckTest {

    private static final PlannedServer SERVER = new PlannedServer(4, "zookeeper-4", "127.0.0.1:2181");

    @Test
    void aSourceThatKeepsRunningKeepsItsPath() {
        Step copy = new TwoClusterStep.MakeTopics("old", "new");

        assertThat(defineItems(copy)).hasSize(1);
        assertThat(defineItems(copy, new TwoClusterStep.LeaveSource("old"))).isEmpty();
    }

    @Test
    void onlyAForkThatCanSpareAServerIsToldToDeleteItsFiles() {
        KafkaStep.CleanMetadata fork =
                new KafkaStep.CleanMetadata(Collections.nCopies(3, SERVER), List.of(), "/clicks");
        KafkaStep.CleanMetadata single = new KafkaStep.CleanMetadata(List.of(SERVER), List.of(), "/clicks");

        assertThat(new ForkedFilesCheck().defineItems(move(fork)).get(0).instructions())
                .contains(ForkedFilesCheck.PURGE_COMMAND);
        assertThat(new ForkedFilesCheck().defineItems(move(single)).get(0).instructions())
                .doesNotContain(ForkedFilesCheck.PURGE_COMMAND);
    }

    private static List<ItemDefinition> defineItems(Step... steps) {
        return new OldMetadataCheck().defineItems(move(steps));
    }

    private static MovedCluster move(Step... steps) {
        Cluster cluster = InventorySnippets.readCluster("""
                kind: kafka
                version: 3.9.1
                environment: production
                metadata: {mode: zookeeper, servers: ["127.0.0.1:2181"]}
                datacenters: [{name: old, nodes: [{name: n1, rack: r1}]}]
                """);
        return new InMemoryItemContext(RunId.random(), cluster, cluster, List.of(steps)).cluster();
    }

    @Test
    void theItemStaysOpenUntilTheClustersPathIsDeleted(@TempDir Path directory) throws Exception {
        ZooKeeperServer server = new ZooKeeperServer(directory.toFile(), directory.toFile(), 2000);
        ServerCnxnFactory listener =
                ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        listener.startup(server);
        List<Endpoint> servers = List.of(new Endpoint("127.0.0.1", listener.getLocalPort()));
        OldMetadataCheck.OldMetadata old = new OldMetadataCheck.OldMetadata(servers, "/clicks");
        try (ZnodeClient znodes = ZnodeClient.connect(ZooKeeperAccess.ANONYMOUS, servers)) {
            znodes.createEphemeral("/clicks");
            assertThat(OldMetadataCheck.check(old, ZooKeeperAccess.ANONYMOUS))
                    .isEqualTo(new CheckResult.Open(
                            "The old ensemble still has /clicks", List.of(), Optional.of(Duration.ofHours(6))));

            znodes.deleteRecursively("/clicks", TestProofs.EVERYTHING);
            assertThat(OldMetadataCheck.check(old, ZooKeeperAccess.ANONYMOUS)).isInstanceOf(CheckResult.Done.class);
        } finally {
            listener.shutdown();
            server.getTxnLogFactory().close();
        }
    }
}
