package io.convoy.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Imitates another application in the old ZooKeeper ensemble, with persistent znodes and a session that holds a lock.
 */
final class OtherTenant implements AutoCloseable {

    private static final String ROOT = "/scheduler";

    private final ZooKeeper client;
    private final Map<String, Stat> initialVersions;

    private OtherTenant(ZooKeeper client) throws KeeperException, InterruptedException {
        this.client = client;
        this.initialVersions = readVersions();
    }

    static OtherTenant createIn(String address) throws IOException, KeeperException, InterruptedException {
        ZooKeeper client = connect(address);
        for (String path : List.of(ROOT, ROOT + "/jobs", ROOT + "/jobs/nightly")) {
            client.create(path, path.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        client.create(ROOT + "/lock", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        return new OtherTenant(client);
    }

    /**
     * Asserts that the application's znodes are unchanged. Any write or re-creation of a znode would change its {@link
     * Stat}.
     */
    void assertUntouched() throws KeeperException, InterruptedException {
        assertThat(readVersions()).hasSize(4).isEqualTo(initialVersions);
    }

    /** Asserts that a new ZooKeeper server holds the Kafka cluster's znodes and no others. */
    static void assertAbsentFrom(String address) throws IOException, KeeperException, InterruptedException {
        ZooKeeper client = connect(address);
        try {
            assertThat(client.getChildren("/", false)).containsExactlyInAnyOrder("clicks", "zookeeper");
        } finally {
            client.close();
        }
    }

    private Map<String, Stat> readVersions() throws KeeperException, InterruptedException {
        Map<String, Stat> versions = new TreeMap<>();
        for (String path : ZKUtil.listSubTreeBFS(client, ROOT)) {
            versions.put(path, client.exists(path, false));
        }
        return versions;
    }

    private static ZooKeeper connect(String address) throws IOException {
        return new ZooKeeper(address + ":12181", 40_000, event -> {});
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
