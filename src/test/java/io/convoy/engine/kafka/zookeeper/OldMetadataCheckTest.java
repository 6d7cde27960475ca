package io.convoy.engine.kafka.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.TestProofs;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.aftercare.CheckResult;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs against a real ZooKeeper server in this JVM. */
class OldMetadataCheckTest {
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
