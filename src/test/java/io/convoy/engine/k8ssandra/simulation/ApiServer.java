package io.convoy.engine.k8ssandra.simulation;

import io.convoy.engine.k8ssandra.model.MergePatch;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.simulation.VirtualTime;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The resources of one Kubernetes cluster, which has a single namespace. Uids, generations, versions and finalizers work as usual. */
final class ApiServer {
    static final String NAMESPACE = "orders";

    final String context;
    final Outage outage = new Outage();

    private final Map<ResourceKind, Map<String, Resource>> resources = new EnumMap<>(ResourceKind.class);
    private final Runnable watcher;
    private int version;

    ApiServer(String context, Runnable watcher) {
        this.context = context;
        this.watcher = watcher;
    }

    Optional<Resource> find(ResourceKind kind, String name) {
        return Optional.ofNullable(selectKind(kind).get(name));
    }

    List<Resource> list(ResourceKind kind) {
        return List.copyOf(selectKind(kind).values());
    }

    /** Creates the resource, or merges the fields into it. */
    void apply(ResourceKind kind, String name, Map<String, ?> fields) {
        if (find(kind, name).isEmpty()) {
            store(
                    kind,
                    Map.of(
                            "apiVersion",
                            kind.apiVersion(),
                            "kind",
                            kind.kindName(),
                            "metadata",
                            Map.of("name", name, "namespace", NAMESPACE, "uid", context + "-" + version)),
                    0);
        }
        patch(kind, name, fields);
    }

    /** Merges the fields into the resource, if it exists. */
    void patch(ResourceKind kind, String name, Map<String, ?> fields) {
        find(kind, name).ifPresent(before -> {
            Map<String, Object> after = MergePatch.apply(before.tree(), fields);
            if (!after.equals(before.tree())) {
                store(
                        kind,
                        after,
                        generationOf(before)
                                + (Objects.equals(
                                                after.get("spec"), before.tree().get("spec"))
                                        ? 0
                                        : 1));
            }
        });
    }

    /** Sets one field, or removes it if the value is null. */
    void set(ResourceKind kind, String name, @Nullable Object value, String... path) {
        if (find(kind, name).flatMap(resource -> resource.valueAt(path)).equals(Optional.ofNullable(value))) {
            return;
        }
        Map<String, ?> fields = Collections.singletonMap(path[path.length - 1], value);
        for (int index = path.length - 2; index >= 0; index--) {
            fields = Map.of(path[index], fields);
        }
        patch(kind, name, fields);
    }

    void annotate(ResourceKind kind, String name, String key, @Nullable String value) {
        set(kind, name, value, "metadata", "annotations", key);
    }

    void setFinalizer(ResourceKind kind, String name, boolean isPresent) {
        set(kind, name, isPresent ? List.of("controller") : null, "metadata", "finalizers");
    }

    void delete(ResourceKind kind, String name) {
        set(kind, name, VirtualTime.START.toString(), "metadata", "deletionTimestamp");
    }

    static int generationOf(Resource resource) {
        return resource.intAt("metadata", "generation").orElseThrow();
    }

    private void store(ResourceKind kind, Map<String, Object> tree, int generation) {
        Resource resource = new Resource(MergePatch.apply(
                tree,
                Map.of("metadata", Map.of("generation", generation, "resourceVersion", String.valueOf(++version)))));
        if (resource.isBeingDeleted() && !resource.hasValueAt("metadata", "finalizers")) {
            selectKind(kind).remove(resource.name());
        } else {
            selectKind(kind).put(resource.name(), resource);
        }
        watcher.run();
    }

    private Map<String, Resource> selectKind(ResourceKind kind) {
        return resources.computeIfAbsent(kind, key -> new TreeMap<>());
    }
}
