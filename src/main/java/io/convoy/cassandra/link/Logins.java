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
 * As whom Convoy logs in. Its own superuser comes first: the role {@code cassandra} reads its own rights at QUORUM, and is
 * locked out when a datacenter is gone. Where there is no such role yet, the inventory's credentials serve.
 */
public final class Logins {

    // Clusters without authentication ask for none, and those with it refuse this
    // one; the driver takes no empty password.
    private static final Login ANONYMOUS = new Login("anonymous", "anonymous");

    private final Credentials credentials;
    private final OwnRole ownRole;
    private final Predicate<ClusterName> approved;
    private final Platforms platforms;

    /** The superuser that Convoy makes for itself. */
    public record OwnRole(String name, SecretReference password) {}

    /**
     * @param approved whether somebody has ever approved a plan of the cluster: an import alone, which may name any address, does
     *     not get Convoy's superuser told
     * @param platforms asked for the logins of clusters whose inventory names none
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

    /** For an address of which nobody knows whose it is: Convoy's superuser is that of all clusters, and not shown to it. */
    List<Login> ofStranger(Cluster cluster) {
        return List.of(ofInventory(cluster).orElse(ANONYMOUS));
    }

    /** The one that the customer gave, to Convoy or to the platform that runs the cluster. */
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

    /** Whether the server can read the password of Convoy's own superuser. */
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
