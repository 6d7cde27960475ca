package io.convoy.engine.kafka.zookeeper;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.kafka.connection.KafkaAccessException;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.zookeeper.VotePromotion.PromotionAction.Change;
import io.convoy.inventory.model.Endpoint;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;

/**
 * A ZooKeeper client that is logged in as the superuser and can reconfigure the ensemble. The credentials are read for
 * each connection and never cached.
 */
final class EnsembleAdmin implements AutoCloseable {

    /**
     * A configuration version that never exists. ZooKeeper always rejects a reconfiguration that names it, so such a
     * request can test permissions safely: a version error means that the permission checks passed.
     */
    private static final long IMPOSSIBLE_CONFIG_VERSION = Long.MAX_VALUE;

    /**
     * A ZooKeeper server id that no member has. The request that only tests the permission to reconfigure names it as
     * the server to remove.
     */
    private static final String IMPOSSIBLE_SERVER_ID = "1000";

    private static final int IMPOSSIBLE_ZNODE_VERSION = Integer.MAX_VALUE;

    private final ZooKeeperAdmin client;
    private final String credentialsName;

    private EnsembleAdmin(ZooKeeperAdmin client, String credentialsName) {
        this.client = client;
        this.credentialsName = credentialsName;
    }

    /**
     * Connects to the ensemble as the superuser.
     *
     * @throws KafkaAccessException if the secret cannot be read; the message names only the reference
     */
    static EnsembleAdmin connect(ZooKeeperAccess access, List<Endpoint> servers) {
        ZooKeeperAdmin client = ZooKeeperSession.connect(access, servers, ZooKeeperAdmin::new);
        try {
            access.logIn(client, servers);
        } catch (KafkaAccessException e) {
            ZooKeeperSession.close(client);
            throw e;
        }
        return new EnsembleAdmin(client, access.describeCredentials());
    }

    /**
     * Applies one membership change.
     *
     * @throws UnreachableKafkaException if the change was not confirmed; it may have been applied anyway, so the caller
     *     must read the state
     */
    @NeedsNoProof("ZooKeeper requires an up-to-date quorum of the new members, and a removed server keeps its data.")
    void reconfigure(Change change) {
        try {
            client.reconfigure(
                    change.joining().orElse(null),
                    change.leaving().map(String::valueOf).orElse(null),
                    null,
                    change.version(),
                    new Stat());
        } catch (KeeperException e) {
            toBlocker(e.code()).ifPresent(blocker -> {
                throw new KafkaAccessException(blocker.toString());
            });
            throw new UnreachableKafkaException(
                    "ZooKeeper did not confirm the reconfiguration. Convoy checks its state next time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableKafkaException("Interrupted while ZooKeeper reconfigures");
        }
    }

    /**
     * Returns the reason why ZooKeeper would reject a reconfiguration by this user, if any. The test requests change
     * nothing: they name configuration and znode versions that never exist, so they fail even if they are permitted.
     */
    @NeedsNoProof("ZooKeeper rejects the impossible version, so nothing changes.")
    Optional<MigrationBlocker> checkReconfigurationAllowed() {
        return runProbe(() -> client.reconfigure(
                        (String) null, IMPOSSIBLE_SERVER_ID, null, IMPOSSIBLE_CONFIG_VERSION, new Stat()))
                .or(() -> runProbe(() -> client.setData(ZooDefs.CONFIG_NODE, new byte[0], IMPOSSIBLE_ZNODE_VERSION)));
    }

    /** A request that ZooKeeper is expected to reject; the exception shows why. */
    private interface ProbeRequest {
        Object send() throws KeeperException, InterruptedException;
    }

    private Optional<MigrationBlocker> runProbe(ProbeRequest probe) {
        try {
            throw new IllegalStateException("ZooKeeper reports an impossible version: " + probe.send());
        } catch (KeeperException.BadVersionException | KeeperException.ReconfigInProgress e) {
            return Optional.empty();
        } catch (KeeperException e) {
            return Optional.of(toBlocker(e.code())
                    .orElseThrow(() ->
                            new UnreachableKafkaException("Could not check whether ZooKeeper may be reconfigured", e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableKafkaException("Interrupted while asking ZooKeeper");
        }
    }

    private Optional<MigrationBlocker> toBlocker(KeeperException.Code code) {
        if (code == KeeperException.Code.RECONFIGDISABLED) {
            return Optional.of(new MigrationBlocker(
                    "ZooKeeper's leader does not allow reconfiguration",
                    "Set reconfigEnabled=true on every server of metadata.servers and restart them one by one,"
                            + " the leader last."));
        }
        return code == KeeperException.Code.NOAUTH
                ? Optional.of(new MigrationBlocker(
                        credentialsName + " is not the superuser of ZooKeeper",
                        "Start every server of metadata.servers with"
                                + " -Dzookeeper.DigestAuthenticationProvider.superDigest set to its digest, restarting"
                                + " them one by one, or correct the credentials."))
                : Optional.empty();
    }

    @Override
    public void close() {
        ZooKeeperSession.close(client);
    }
}
