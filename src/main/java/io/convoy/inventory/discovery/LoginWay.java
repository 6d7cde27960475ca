package io.convoy.inventory.discovery;

import io.convoy.base.SecretReference;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.Kind;
import io.convoy.inventory.model.Target;
import io.convoy.inventory.model.Target.TargetDatacenter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A login and a host to which an inventory entry would make Convoy send it.
 *
 * @param login the secret reference, or a synthetic name for a login that the inventory does not list
 */
record LoginWay(String login, String host) {

    /**
     * The prefix for Convoy's own superuser. The cluster's name follows, so that an address accepted for one cluster is
     * not thereby accepted for another, approved one.
     */
    private static final String SUPERUSER = "superuser of ";

    private static final String KUBERNETES = "kept in ";

    /**
     * Returns every pair of login and host for a cluster. Convoy tries all known addresses of a cluster, and the new
     * nodes get the same logins as the old ones.
     */
    static Stream<LoginWay> of(Cluster cluster) {
        List<Access> accesses = Stream.concat(
                        cluster.access().stream(), cluster.target().flatMap(Target::access).stream())
                .toList();
        List<String> hosts = Stream.concat(nodes(cluster), accesses.stream().flatMap(LoginWay::hosts))
                .distinct()
                .toList();
        Stream<String> own = cluster.kind() == Kind.CASSANDRA ? Stream.of(SUPERUSER + cluster.name()) : Stream.empty();
        Stream<LoginWay> toNodes = Stream.concat(accesses.stream().flatMap(LoginWay::logins), own)
                .flatMap(login -> hosts.stream().map(host -> new LoginWay(login, host)));
        return Stream.of(toNodes, accesses.stream().flatMap(LoginWay::toReaper), toZooKeeper(cluster))
                .flatMap(ways -> ways);
    }

    boolean isOfSuperuser() {
        return login.startsWith(SUPERUSER);
    }

    private static Stream<String> logins(Access access) {
        return Stream.concat(
                access.logins().map(SecretReference::value),
                access.kubernetes().map(place -> KUBERNETES + place + " " + place.kubeconfig()).stream());
    }

    private static Stream<String> hosts(Access access) {
        return Stream.concat(
                access.contactPoints().stream().map(Endpoint::host), access.route().translated().values().stream());
    }

    private static Stream<String> nodes(Cluster cluster) {
        Stream<Datacenter> coming = cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(TargetDatacenter::datacenter);
        return Stream.concat(cluster.datacenters().stream(), coming)
                .flatMap(datacenter -> Stream.concat(
                        datacenter.nodes(cluster.name()).stream(), datacenter.controllerNodes(cluster.name()).stream()))
                .flatMap(node -> node.address().stream());
    }

    private static Stream<LoginWay> toReaper(Access access) {
        return access
                .reaper()
                .flatMap(reaper -> reaper.credentials().map(login -> new LoginWay(login.value(), reaper.host())))
                .stream();
    }

    private static Stream<LoginWay> toZooKeeper(Cluster cluster) {
        Optional<KafkaMetadata> metadata = cluster.match(cassandra -> Optional.empty(), kafka -> kafka.metadata());
        Stream<Endpoint> servers = Stream.concat(
                metadata.stream().flatMap(kept -> kept.servers().stream()),
                cluster.target().stream().flatMap(target -> target.zookeeperServers().stream()));
        return servers.flatMap(server ->
                metadata
                        .flatMap(KafkaMetadata::credentials)
                        .map(login -> new LoginWay(login.value(), server.host()))
                        .stream());
    }
}
