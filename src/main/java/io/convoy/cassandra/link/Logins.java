package io.convoy.cassandra.link;

import io.convoy.base.ClusterName;
import io.convoy.base.SecretReference;
import io.convoy.cassandra.model.Login;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the logins that Convoy tries on a cluster. Convoy's own superuser comes first, because the role {@code
 * cassandra} is read at QUORUM and is locked out when a datacenter is gone. The inventory's credentials are used until
 * that superuser exists.
 */
public final class Logins {

    // A placeholder login, because the driver accepts no empty password. Clusters without authentication ignore it, and
    // all others reject it.
    private static final Login ANONYMOUS = new Login("anonymous", "anonymous");

    private final Credentials credentials;
    private final OwnRole ownRole;
    private final Predicate<ClusterName> approved;
    private final Platforms platforms;

    /** The superuser role that Convoy creates for itself. */
    public record OwnRole(String name, SecretReference password) {}

    /**
     * Creates the login provider.
     *
     * @param wasEverApproved whether a plan of the cluster has ever been approved; the superuser's password is sent
     *     only then, because an import alone can name any address
     * @param platforms supplies the logins of clusters whose inventory has none
     */
    public Logins(Credentials credentials, OwnRole ownRole, Predicate<ClusterName> approved, Platforms platforms) {
        this.credentials = credentials;
        this.ownRole = ownRole;
        this.approved = approved;
        this.platforms = platforms;
    }

    public Logins(Credentials credentials, OwnRole ownRole, Predicate<ClusterName> approved) {
        this(credentials, ownRole, approved, Platforms.NONE);
    }

    public Logins(Credentials credentials, OwnRole ownRole) {
        this(credentials, ownRole, cluster -> true);
    }

    List<Login> of(Cluster cluster) {
        Stream<Login> own = approved.test(cluster.name()) ? own().stream() : Stream.empty();
        List<Login> logins =
                Stream.concat(own, ofInventory(cluster).stream()).distinct().toList();
        return logins.isEmpty() ? List.of(ANONYMOUS) : logins;
    }

    /**
     * Returns the logins for an untrusted address. Convoy's superuser is left out, because its password is valid for
     * all clusters.
     */
    List<Login> ofStranger(Cluster cluster) {
        return List.of(ofInventory(cluster).orElse(ANONYMOUS));
    }

    /** Returns the customer's login, from the inventory or else from the platform that runs the cluster. */
    public Optional<Login> ofInventory(Cluster cluster) {
        return cluster.access()
                .flatMap(Access::credentials)
                .map(credentials::login)
                .or(() -> platforms.login(cluster));
    }

    Platforms platforms() {
        return platforms;
    }

    Optional<Login> jmx(Cluster cluster) {
        return cluster.access()
                .flatMap(Access::jmx)
                .flatMap(Access.Jmx::credentials)
                .map(credentials::login);
    }

    /** Returns whether the server can read the password of Convoy's own superuser. */
    public boolean hasOwnPassword() {
        return own().isPresent();
    }

    private Optional<Login> own() {
        return credentials.find(ownRole.password()).map(password -> new Login(ownRole.name(), password));
    }

    public Credentials credentials() {
        return credentials;
    }
}
