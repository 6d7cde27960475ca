package io.convoy.kafka.zookeeper;

import io.convoy.base.SecretReference;
import io.convoy.inventory.model.Endpoint;
import io.convoy.kafka.client.NotLetInException;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.zookeeper.VotePromotion.Next.Change;
import java.nio.charset.StandardCharsets;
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
     * A configuration version that never exists. A request that names it is always rejected, unless an earlier check
     * rejects it first.
     */
    private static final long NO_VERSION = Long.MAX_VALUE;

    /** A server id that never exists. */
    private static final String NOBODY = "1000";

    private static final int NO_ZNODE_VERSION = Integer.MAX_VALUE;

    private final ZooKeeperAdmin client;
    private final String login;

    private EnsembleAdmin(ZooKeeperAdmin client, String login) {
        this.client = client;
        this.login = login;
    }

    /**
     * Connects to the ensemble as the superuser.
     *
     * @throws KafkaAccessException if the secret cannot be read; the message names only the reference
     */
    static EnsembleAdmin of(List<Endpoint> servers, SecretReference credentials) {
        String login = "metadata.credentials (" + credentials + ")";
        byte[] secret = secret(credentials, login).getBytes(StandardCharsets.UTF_8);
        ZooKeeperAdmin client = ZooKeeperSession.open(servers, ZooKeeperAdmin::new);
        client.addAuthInfo("digest", secret);
        return new EnsembleAdmin(client, login);
    }

    private static String secret(SecretReference credentials, String login) {
        try {
            String secret = credentials.read(System.getenv());
            if (secret.indexOf(':') < 1) {
                throw new NotLetInException(login + " is not of the form user:password");
            }
            return secret;
        } catch (IllegalStateException e) {
            throw new NotLetInException(login + " cannot be used: " + e.getMessage());
        }
    }

    /**
     * Applies one membership change.
     *
     * @throws UnreachableKafkaException if the change was not confirmed; it may have been applied anyway, so the caller
     *     must read the state
     */
    void carryOut(Change change) {
        try {
            client.reconfigure(
                    change.joining().orElse(null),
                    change.leaving().map(String::valueOf).orElse(null),
                    null,
                    change.version(),
                    new Stat());
        } catch (KeeperException e) {
            refusal(e.code()).ifPresent(objection -> {
                throw new NotLetInException(objection.toString());
            });
            throw new UnreachableKafkaException(
                    "ZooKeeper did not confirm the reconfiguration. Convoy checks its state next time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableKafkaException("Interrupted while ZooKeeper reconfigures");
        }
    }

    /**
     * Returns the reason why ZooKeeper would reject a reconfiguration by this user, if any. The probes change nothing,
     * because they name versions that never exist.
     */
    Optional<Objection> objection() {
        return answered(() -> client.reconfigure((String) null, NOBODY, null, NO_VERSION, new Stat()))
                .or(() -> answered(() -> client.setData(ZooDefs.CONFIG_NODE, new byte[0], NO_ZNODE_VERSION)));
    }

    /** A request that ZooKeeper is expected to reject; the exception shows why. */
    private interface Asking {
        Object ask() throws KeeperException, InterruptedException;
    }

    private Optional<Objection> answered(Asking asking) {
        try {
            throw new IllegalStateException("ZooKeeper reports an impossible version: " + asking.ask());
        } catch (KeeperException.BadVersionException | KeeperException.ReconfigInProgress e) {
            return Optional.empty();
        } catch (KeeperException e) {
            return Optional.of(refusal(e.code())
                    .orElseThrow(() -> new UnreachableKafkaException("Whether ZooKeeper may be reconfigured", e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableKafkaException("Interrupted while asking ZooKeeper");
        }
    }

    private Optional<Objection> refusal(KeeperException.Code code) {
        if (code == KeeperException.Code.RECONFIGDISABLED) {
            return Optional.of(new Objection(
                    "ZooKeeper's leader does not allow reconfiguration",
                    "Set reconfigEnabled=true on every server of metadata.servers and restart them one by one,"
                            + " the leader last."));
        }
        return code == KeeperException.Code.NOAUTH
                ? Optional.of(new Objection(
                        login + " is not the superuser of ZooKeeper",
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
