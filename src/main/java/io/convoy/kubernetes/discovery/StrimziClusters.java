package io.convoy.kubernetes.discovery;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.kubernetes.client.KubernetesApi;
import io.convoy.kubernetes.client.Permission;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the Kafka clusters that Strimzi runs in one Kubernetes cluster. It finds none if Convoy may not list them. */
final class StrimziClusters {

    /** The resource kinds of one version of Strimzi's API. Early releases of the older version had no node pools. */
    private record Kinds(ResourceKind cluster, ResourceKind pool) {}

    private static final List<Kinds> NEWEST_FIRST = List.of(
            new Kinds(ResourceKind.KAFKA, ResourceKind.KAFKA_NODE_POOL),
            new Kinds(ResourceKind.OLD_KAFKA, ResourceKind.OLD_KAFKA_NODE_POOL));

    private final KubernetesApi api;
    private final String namespace;

    StrimziClusters(KubernetesApi api, String namespace) {
        this.api = api;
        this.namespace = namespace;
    }

    List<Cluster> all() {
        Optional<Kinds> kinds =
                NEWEST_FIRST.stream().filter(some -> api.knows(some.cluster())).findFirst();
        return kinds.map(this::all).orElse(List.of());
    }

    private List<Cluster> all(Kinds kinds) {
        List<Resource> pools = visible(kinds.pool());
        return visible(kinds.cluster()).stream()
                .flatMap(kafka -> read(
                        kafka, pools.stream().filter(pool -> isOf(kafka, pool)).toList()))
                .toList();
    }

    private List<Resource> visible(ResourceKind kind) {
        return api.knows(kind) && api.may(new Permission("list", kind, namespace))
                ? api.list(kind, namespace)
                : List.of();
    }

    private static boolean isOf(Resource kafka, Resource pool) {
        return pool.namespace().equals(kafka.namespace())
                && pool.label("strimzi.io/cluster").equals(Optional.of(kafka.name()));
    }

    private static Stream<Cluster> read(Resource kafka, List<Resource> pools) {
        List<Map<String, Object>> items = Stream.concat(Stream.of(kafka), pools.stream())
                .map(Resource::tree)
                .toList();
        return ResourceFile.read(Map.of("kind", "List", "items", items), ImportFormat.STRIMZI);
    }
}
