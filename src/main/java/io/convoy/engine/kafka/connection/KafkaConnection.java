package io.convoy.engine.kafka.connection;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.common.base.SecretReference;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaSecurity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings for connecting to a Kafka cluster, taken from the inventory. It holds references to secrets, never their
 * values.
 *
 * @param section the inventory section that the settings come from: {@code access} or {@code target.access}
 * @param bootstrap the bootstrap servers, as {@code host:port,…}
 */
public record KafkaConnection(
        @JsonProperty("place") String section,
        String bootstrap,
        Optional<SecretReference> credentials,
        KafkaSecurity security) {

    private static final String ACCESS = "access";
    private static final String TARGET_ACCESS = "target.access";

    /**
     * Returns connection settings whose bootstrap list has the cluster's old addresses followed by those of its planned
     * new brokers. Both are needed, because only the new brokers respond during the last steps of a migration.
     */
    public static KafkaConnection forCluster(Cluster cluster) {
        // The inventory entry of a cluster that has already been migrated has no target section, and so no further
        // addresses.
        Stream<String> targetAddresses =
                cluster.target().isPresent() ? listTargetAddresses(MigrationNodes.of(cluster)) : Stream.empty();
        Stream<String> addresses = Stream.concat(listContactPoints(cluster.access()), targetAddresses);
        return of(ACCESS, addresses, cluster.access())
                .requireBootstrap("cluster " + cluster.name() + ": name access.contactPoints in the inventory");
    }

    /**
     * Returns the connection settings for a cluster that has no inventory entry, only an address and a login. That is
     * the case when Convoy first connects to a cluster in order to describe it.
     */
    public static KafkaConnection forAccess(Access access) {
        return of(ACCESS, listContactPoints(Optional.of(access)), Optional.of(access))
                .requireBootstrap("this cluster");
    }

    /**
     * Returns the connection settings for either the old or the new cluster, selected by datacenter, when data is
     * migrated between two separate clusters. The bootstrap list has only that cluster's addresses, because a mixed
     * list could connect to either cluster.
     */
    static KafkaConnection forDatacenter(Cluster cluster, String datacenter) {
        return forSide(MigrationNodes.of(cluster), datacenter)
                .requireBootstrap("the cluster in " + datacenter
                        + ": name access.contactPoints, and the addresses of all target nodes, in the inventory");
    }

    /**
     * Returns the connection settings for the old or the new cluster of a migration between two Kafka clusters, chosen
     * by its datacenter. The bootstrap list is empty if the inventory names no address.
     */
    public static KafkaConnection forSide(MigrationNodes nodes, String datacenter) {
        Optional<Access> sourceAccess = nodes.cluster().access();
        if (!datacenter.equals(nodes.destination().name())) {
            return of(ACCESS, listContactPoints(sourceAccess), sourceAccess);
        }
        Optional<Access> targetAccess = nodes.cluster().target().flatMap(target -> target.access());
        Stream<String> addresses =
                targetAccess.map(Access::contactPoints).orElse(List.of()).isEmpty()
                        ? listTargetAddresses(nodes)
                        : listContactPoints(targetAccess);
        return targetAccess.isPresent()
                ? of(TARGET_ACCESS, addresses, targetAccess)
                : of(ACCESS, addresses, sourceAccess);
    }

    private static KafkaConnection of(String section, Stream<String> addresses, Optional<Access> access) {
        return new KafkaConnection(
                section,
                addresses.distinct().collect(Collectors.joining(",")),
                access.flatMap(Access::credentials),
                access.flatMap(Access::security).orElse(KafkaSecurity.NONE));
    }

    private static Stream<String> listContactPoints(Optional<Access> access) {
        return access.map(Access::contactPoints).orElse(List.of()).stream().map(Endpoint::toString);
    }

    private static Stream<String> listTargetAddresses(MigrationNodes nodes) {
        return nodes.targetNodes().stream()
                .flatMap(node -> node.address().stream())
                .map(address -> new Endpoint(address, nodes.clientPort()).toString());
    }

    KafkaConnection withBrokers(List<Endpoint> brokers) {
        return new KafkaConnection(
                section,
                Stream.concat(Stream.of(bootstrap), brokers.stream().map(Endpoint::toString))
                        .collect(Collectors.joining(",")),
                credentials,
                security);
    }

    private KafkaConnection requireBootstrap(String subject) {
        if (bootstrap.isEmpty()) {
            throw new UnreachableKafkaException("The inventory does not say how to reach " + subject);
        }
        return this;
    }

    /**
     * Formats a setting for a message, as in {@code access.credentials (env:NAME)} or {@code no access.credentials}.
     */
    String describeSetting(String key, Optional<SecretReference> reference) {
        return reference
                .map(secret -> section + "." + key + " (" + secret + ")")
                .orElse("no " + section + "." + key);
    }

    /** Describes the settings that identify Convoy to the cluster, for use in a message. */
    String describeLogin() {
        if (security.usesIam()) {
            return "the server's AWS identity";
        }
        return security.kerberos()
                .map(kerberos -> kerberos.principal() + " with "
                        + describeSetting("kerberos.keytab", Optional.of(kerberos.keytab())))
                .orElseGet(() -> describeSetting("credentials", credentials));
    }

    /** Describes the bootstrap servers and the security protocol, for use in a message. */
    String describeEndpoint() {
        return bootstrap + " in " + security.protocol();
    }
}
