package io.convoy.inventory.gathering;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Evidence of which cluster an imported row belongs to, beyond the cluster's name. Two rows belong to different
 * clusters if their identities have the same {@code aspect} but share no value, either directly or through other rows.
 *
 * @param aspect the kind of identifier, such as {@code ARN} or {@code ring}
 * @param values the identifiers, such as the ARN or the members of the ring. The operator can use each as a key under
 *     {@code clusters} in the import's mapping file.
 */
public record ClusterIdentity(String aspect, Set<String> values) {

    public static ClusterIdentity of(String aspect, String value) {
        return of(aspect, List.of(value));
    }

    public static ClusterIdentity of(String aspect, Collection<String> values) {
        Set<String> stated = values.stream()
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return new ClusterIdentity(aspect, Collections.unmodifiableSet(stated));
    }

    /** Identifies a Kubernetes resource. A manifest without a namespace gives no evidence. */
    public static ClusterIdentity ofResource(String namespace, String name) {
        return of("namespace and name", namespace.isEmpty() ? "" : namespace + "/" + name);
    }

    /** Identifies a Kafka cluster by its ZooKeeper servers and chroot, written as in {@code zookeeper.connect}. */
    static ClusterIdentity ofEnsemble(String servers, String chroot) {
        return of(
                "ZooKeeper ensemble",
                Arrays.stream(servers.split("[,;\\s]+"))
                        .filter(server -> !server.isEmpty())
                        .map(server -> server + chroot)
                        .toList());
    }
}
