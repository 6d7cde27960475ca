package io.convoy.kafka.client;

import io.convoy.base.SecretReference;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaSecurity;
import io.convoy.kafka.model.MovingNodes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings for connecting to a Kafka cluster, taken from the inventory. It holds references to secrets, never their
 * values.
 *
 * @param place the inventory section that the settings come from: {@code access} or {@code target.access}
 * @param bootstrap the bootstrap servers, as {@code host:port,…}
 */
public record KafkaConnection(
        String place, String bootstrap, Optional<SecretReference> credentials, KafkaSecurity security) {

    private static final String ACCESS = "access";
    private static final String TARGET_ACCESS = "target.access";

    /**
     * Returns the settings with the cluster's old addresses followed by its new ones. Only the new ones respond during
     * the last steps of a migration.
     */
    public static KafkaConnection to(Cluster cluster) {
        // A cluster that has been migrated no longer has a target.
        Stream<String> planned = cluster.target().isPresent() ? newNodes(MovingNodes.of(cluster)) : Stream.empty();
        Stream<String> all = Stream.concat(contactPoints(cluster.access()), planned);
        return of(ACCESS, all, cluster.access())
                .known("cluster " + cluster.name() + ": name access.contactPoints in the inventory");
    }

    /** Returns the settings for a cluster of which only the access section is known, as during discovery. */
    public static KafkaConnection to(Access access) {
        return of(ACCESS, contactPoints(Optional.of(access)), Optional.of(access))
                .known("this cluster");
    }

    /**
     * Returns the settings for one cluster of a two-cluster migration, with only that cluster's addresses. With mixed
     * addresses, either cluster might respond.
     */
    static KafkaConnection to(Cluster cluster, String datacenter) {
        return side(MovingNodes.of(cluster), datacenter)
                .known("the cluster in " + datacenter
                        + ": name access.contactPoints, and the addresses of all target nodes, in the inventory");
    }

    /**
     * Returns the settings for one cluster of a two-cluster migration. The bootstrap list is empty if the inventory
     * names no address.
     */
    public static KafkaConnection side(MovingNodes nodes, String datacenter) {
        Optional<Access> source = nodes.cluster().access();
        if (!datacenter.equals(nodes.destination().name())) {
            return of(ACCESS, contactPoints(source), source);
        }
        Optional<Access> own = nodes.cluster().target().flatMap(target -> target.access());
        Stream<String> addresses =
                own.map(Access::contactPoints).orElse(List.of()).isEmpty() ? newNodes(nodes) : contactPoints(own);
        return own.isPresent() ? of(TARGET_ACCESS, addresses, own) : of(ACCESS, addresses, source);
    }

    private static KafkaConnection of(String place, Stream<String> addresses, Optional<Access> access) {
        return new KafkaConnection(
                place,
                addresses.distinct().collect(Collectors.joining(",")),
                access.flatMap(Access::credentials),
                access.flatMap(Access::security).orElse(KafkaSecurity.NONE));
    }

    private static Stream<String> contactPoints(Optional<Access> access) {
        return access.map(Access::contactPoints).orElse(List.of()).stream().map(Endpoint::toString);
    }

    private static Stream<String> newNodes(MovingNodes nodes) {
        return nodes.target().stream()
                .flatMap(node -> node.address().stream())
                .map(address -> new Endpoint(address, nodes.port()).toString());
    }

    private KafkaConnection known(String what) {
        if (bootstrap.isEmpty()) {
            throw new UnreachableKafkaException("The inventory does not say how to reach " + what);
        }
        return this;
    }

    /** Names a key of the inventory section and its secret reference, for use in a message. */
    String named(String key, Optional<SecretReference> reference) {
        return reference.map(given -> place + "." + key + " (" + given + ")").orElse("no " + place + "." + key);
    }

    /** Describes the bootstrap servers and the security protocol, for use in a message. */
    String asked() {
        return bootstrap + " in " + security.protocol();
    }
}
