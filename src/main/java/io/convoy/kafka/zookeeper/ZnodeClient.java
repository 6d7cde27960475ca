package io.convoy.kafka.zookeeper;

import io.convoy.inventory.model.Endpoint;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.model.EnsembleConfig;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Reads and changes the znodes of a ZooKeeper ensemble through a session with one of its servers. */
final class ZnodeClient implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 10;
    private static final int DELETE_BATCH_SIZE = 100;

    private final ZooKeeper client;

    private ZnodeClient(ZooKeeper client) {
        this.client = client;
    }

    static ZnodeClient connect(Endpoint server) {
        return connect(List.of(server));
    }

    static ZnodeClient connect(List<Endpoint> servers) {
        return new ZnodeClient(ZooKeeperSession.connect(servers, ZooKeeper::new));
    }

    /** Blocks until the given server has caught up with its leader. */
    static void catchUp(Endpoint server) {
        try (ZnodeClient znodes = connect(server)) {
            znodes.sync();
        }
    }

    EnsembleConfig readConfig() {
        return EnsembleConfig.parse(execute(
                "reading its configuration",
                () -> new String(client.getConfig(false, new Stat()), StandardCharsets.UTF_8)));
    }

    /** Blocks until the connected server has caught up with its leader. */
    void sync() {
        CompletableFuture<Integer> resultCode = new CompletableFuture<>();
        client.sync("/", (code, path, context) -> resultCode.complete(code), null);
        execute("catching up with its leader", () -> {
            KeeperException.Code code = KeeperException.Code.get(resultCode.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
            if (code != KeeperException.Code.OK) {
                throw KeeperException.create(code);
            }
            return code;
        });
    }

    /** Reads the znode's data as text; empty if the znode does not exist. */
    Optional<String> readText(String path) {
        return execute("reading " + path, () -> {
            try {
                return Optional.ofNullable(client.getData(path, false, null))
                        .map(data -> new String(data, StandardCharsets.UTF_8));
            } catch (KeeperException.NoNodeException e) {
                return Optional.empty();
            }
        });
    }

    boolean exists(String path) {
        return execute("checking for " + path, () -> client.exists(path, false) != null);
    }

    /** Lists the names of the znode's children, sorted; empty if the znode does not exist. */
    List<String> listChildren(String path) {
        return execute("listing " + path, () -> {
            try {
                return client.getChildren(path, false).stream().sorted().toList();
            } catch (KeeperException.NoNodeException e) {
                return List.of();
            }
        });
    }

    /** Returns whether the znode's ACL keeps an anonymous client from deleting its children. */
    boolean isDeleteProtected(String path) {
        return execute("reading the ACL of " + path, () -> {
            try {
                return client.getACL(path, null).stream()
                        .noneMatch(acl -> acl.getId().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE)
                                && (acl.getPerms() & ZooDefs.Perms.DELETE) != 0);
            } catch (KeeperException.NoNodeException e) {
                return false;
            }
        });
    }

    /** Counts the znode and all its descendants; 0 if it does not exist. */
    int countZnodes(String path) {
        return execute("counting " + path, () -> {
            try {
                return ZKUtil.listSubTreeBFS(client, path).size();
            } catch (KeeperException.NoNodeException e) {
                return 0;
            }
        });
    }

    /** Creates an ephemeral znode, which is deleted when this session closes. */
    void createEphemeral(String path) {
        execute(
                "creating " + path,
                () -> client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
    }

    /**
     * Deletes the znode and all its descendants.
     *
     * @return whether the znode is gone; if ephemeral descendants expire during the deletion it remains, and a retry
     *     deletes it
     */
    boolean deleteRecursively(String path) {
        return execute("deleting " + path, () -> {
            try {
                ZKUtil.deleteRecursive(client, path, DELETE_BATCH_SIZE);
            } catch (KeeperException.NoNodeException e) {
                return true;
            }
            return client.exists(path, false) == null;
        });
    }

    private static <T> T execute(String action, Callable<T> request) {
        try {
            return request.call();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableKafkaException("Interrupted while " + action);
        } catch (Exception e) {
            throw new UnreachableKafkaException("A ZooKeeper request failed while " + action, e);
        }
    }

    @Override
    public void close() {
        ZooKeeperSession.close(client);
    }
}
