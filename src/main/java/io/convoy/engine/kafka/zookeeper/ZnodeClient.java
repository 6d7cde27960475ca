package io.convoy.engine.kafka.zookeeper;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.kafka.connection.KafkaAccessException;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.EnsembleConfig;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.inventory.model.Endpoint;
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
import org.apache.zookeeper.data.ACL;

/**
 * Reads and changes the znodes of a ZooKeeper ensemble through a session with one of its servers. The session is
 * anonymous until an ACL refuses a request, so that the superuser's password is sent only where it is needed.
 */
final class ZnodeClient implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 10;
    private static final int DELETE_BATCH_SIZE = 100;

    /** A znode version that only a znode with billions of changes could have. -1 would match every version. */
    private static final int IMPOSSIBLE_VERSION = -2;

    private final ZooKeeperAccess access;
    private final List<Endpoint> servers;
    private final ZooKeeper client;
    private boolean isLoggedIn;

    private ZnodeClient(ZooKeeperAccess access, List<Endpoint> servers) {
        this.access = access;
        this.servers = List.copyOf(servers);
        this.client = ZooKeeperSession.connect(access, servers, ZooKeeper::new);
    }

    static ZnodeClient connect(ZooKeeperAccess access, Endpoint server) {
        return connect(access, List.of(server));
    }

    static ZnodeClient connect(ZooKeeperAccess access, List<Endpoint> servers) {
        return new ZnodeClient(access, servers);
    }

    /** Blocks until the given server has caught up with its leader. */
    static void catchUp(ZooKeeperAccess access, Endpoint server) {
        try (ZnodeClient znodes = connect(access, server)) {
            znodes.sync();
        }
    }

    /** Reads the membership in {@code /zookeeper/config}; empty for ZooKeeper 3.4, which has no such znode. */
    Optional<EnsembleConfig> readConfig() {
        return readText(ZooDefs.CONFIG_NODE).map(EnsembleConfig::parse);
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

    /** Reads the znode's ACL; empty if the znode does not exist. */
    List<ACL> readAcl(String path) {
        return execute("reading the ACL of " + path, () -> {
            try {
                return client.getACL(path, null);
            } catch (KeeperException.NoNodeException e) {
                return List.of();
            }
        });
    }

    /**
     * Checks that this client may change the znode. The request names a version that the znode does not have, so it
     * changes nothing; ZooKeeper checks the ACL before the version.
     *
     * @throws KafkaAccessException if the ACL refuses the change
     */
    @NeedsNoProof("ZooKeeper rejects the impossible version, so nothing changes.")
    void checkWritable(String path) {
        execute("checking the right to change " + path, () -> {
            try {
                return client.setData(path, new byte[0], IMPOSSIBLE_VERSION) != null;
            } catch (KeeperException.BadVersionException | KeeperException.NoNodeException e) {
                return true;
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
    boolean deleteRecursively(String path, DeletionProof proof) {
        proof.require(
                new Deletable.Znode(servers.stream().map(Endpoint::toString).toList(), path));
        return execute("deleting " + path, () -> {
            try {
                if (!ZKUtil.deleteRecursive(client, path, DELETE_BATCH_SIZE)) {
                    // A failed batch does not tell why, so single requests find out whether an ACL refused it.
                    deleteOneByOne(path);
                }
            } catch (KeeperException.NoNodeException e) {
                // The znode or an ephemeral descendant has vanished meanwhile; the check below tells which.
            }
            return client.exists(path, false) == null;
        });
    }

    @NeedsNoProof("It finishes deleteRecursively, which has required the proof for this path.")
    private void deleteOneByOne(String path) throws KeeperException, InterruptedException {
        List<String> paths = ZKUtil.listSubTreeBFS(client, path);
        for (int index = paths.size() - 1; index >= 0; index--) {
            try {
                client.delete(paths.get(index), -1);
            } catch (KeeperException.NoNodeException e) {
                // An ephemeral znode has expired since it was listed.
            }
        }
    }

    private <T> T execute(String action, Callable<T> request) {
        try {
            return request.call();
        } catch (KeeperException.NoAuthException e) {
            if (isLoggedIn || access.credentials().isEmpty()) {
                throw createRefusal(action);
            }
            access.logIn(client, servers);
            isLoggedIn = true;
            return execute(action, request);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableKafkaException("Interrupted while " + action);
        } catch (Exception e) {
            throw new UnreachableKafkaException("A ZooKeeper request failed while " + action, e);
        }
    }

    private KafkaAccessException createRefusal(String action) {
        return new KafkaAccessException("An ACL refused Convoy while " + action + " at ZooKeeper "
                + MigrationBlocker.abbreviateList(servers) + ": " + access.describeCredentials()
                + (isLoggedIn ? " is not the superuser there" : " names no superuser"));
    }

    @Override
    public void close() {
        ZooKeeperSession.close(client);
    }
}
