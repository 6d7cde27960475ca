package io.convoy.engine.cassandra.connection;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.SecretReference;
import io.convoy.engine.cassandra.model.Login;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the logins that Convoy tries on a cluster. It first tries the superuser role that it creates for itself,
 * because Cassandra reads the default role {@code cassandra} at QUORUM, so that role cannot log in when a datacenter is
 * gone. The inventory's credentials are used until Convoy's role exists.
 */
public final class CassandraLogins {

    // The login to use when no credentials are known, because the driver accepts no empty password. Clusters without
    // authentication ignore it, and all others reject it.
    private static final Login ANONYMOUS = new Login("anonymous", "anonymous");

    private final CredentialResolver credentials;
    private final OwnRole ownRole;
    private final Predicate<ClusterName> wasEverApproved;
    private final PlatformDirectories platforms;

    /** The superuser role that Convoy creates for itself. */
    public record OwnRole(String name, SecretReference password) {}

    /**
     * Creates the login provider.
     *
     * @param wasEverApproved whether a plan of the cluster has ever been approved. Only then is the password of
     *     Convoy's own superuser sent to it, because an unreviewed inventory entry could point to any address.
     * @param platforms looks up the login on the cluster's platform, such as Kubernetes, if the inventory has none
     */
    public CassandraLogins(
            CredentialResolver credentials,
            OwnRole ownRole,
            Predicate<ClusterName> wasEverApproved,
            PlatformDirectories platforms) {
        this.credentials = credentials;
        this.ownRole = ownRole;
        this.wasEverApproved = wasEverApproved;
        this.platforms = platforms;
    }

    public CassandraLogins(CredentialResolver credentials, OwnRole ownRole, Predicate<ClusterName> wasEverApproved) {
        this(credentials, ownRole, wasEverApproved, PlatformDirectories.NONE);
    }

    public CassandraLogins(CredentialResolver credentials, OwnRole ownRole) {
        this(credentials, ownRole, cluster -> true);
    }

    List<Login> listCqlLogins(Cluster cluster) {
        Stream<Login> ownLogin = wasEverApproved.test(cluster.name()) ? findOwnLogin().stream() : Stream.empty();
        List<Login> logins = Stream.concat(ownLogin, findCustomerLogin(cluster).stream())
                .distinct()
                .toList();
        return logins.isEmpty() ? List.of(ANONYMOUS) : logins;
    }

    /**
     * Returns the logins for an untrusted address. Convoy's superuser is left out, because its password is valid for
     * all clusters.
     */
    List<Login> listUntrustedLogins(Cluster cluster) {
        return List.of(findCustomerLogin(cluster).orElse(ANONYMOUS));
    }

    /** Returns the customer's login, from the inventory or else from the platform that runs the cluster. */
    public Optional<Login> findCustomerLogin(Cluster cluster) {
        return cluster.access()
                .flatMap(Access::credentials)
                .map(credentials::resolveLogin)
                .or(() -> platforms.findLogin(cluster));
    }

    PlatformDirectories platforms() {
        return platforms;
    }

    Optional<Login> findJmxLogin(Optional<Access.Jmx> jmx) {
        return jmx.flatMap(Access.Jmx::credentials).map(credentials::resolveLogin);
    }

    /** Returns whether the server can read the password of Convoy's own superuser. */
    public boolean hasOwnPassword() {
        return findOwnLogin().isPresent();
    }

    private Optional<Login> findOwnLogin() {
        return credentials.findSecret(ownRole.password()).map(password -> new Login(ownRole.name(), password));
    }

    public CredentialResolver credentials() {
        return credentials;
    }
}
