package io.convoy.engine.k8ssandra.clusters;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.k8ssandra.client.KubernetesApi;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import io.convoy.migration.plan.model.KubernetesStep.ResourceCopy;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies Secrets and other resources from a migration's source to its target, and deletes the copies in a rollback.
 * Convoy never stores or logs their contents.
 *
 * <p>Several migrated clusters can share a copy, such as the key of a backup bucket. The copy has one label for each
 * cluster that uses it, and is deleted when the last of them is rolled back. A resource that Convoy did not create is
 * never changed.
 */
record ResourceCopier(KubernetesSides sides) {

    /** The label that marks a resource as Convoy's copy. Its value names the cluster for which the copy was made. */
    private static final String COPY_LABEL = "convoy.io/copied-for";

    /** The prefix of the labels that name the clusters that use a copy. */
    private static final String USER_LABEL_PREFIX = "used-by.convoy.io/";

    private static final List<String> CONTENT_KEYS = List.of("data", "binaryData", "spec");

    /** Makes one copy, and returns a line for the run's report. */
    @NeedsNoProof("It changes only Convoy's own copies of secrets and configuration.")
    String copy(ResourceCopy copy) {
        ResourceKind kind = ResourceKind.named(copy.kind());
        Optional<Resource> existing = sides.target().find(kind, copy.to(), copy.name());
        if (existing.isPresent() && !isCopy(existing.get())) {
            return "The " + copy + " was there already and stays as it is";
        }
        Resource original = sides.source()
                .find(kind, copy.from(), copy.name())
                .orElseThrow(() -> new KubernetesException(
                        "The " + copy.kind() + " " + copy.name() + " is on neither side: create it in " + copy.to(),
                        true));
        if (original.textAt("type").equals(Optional.of("kubernetes.io/service-account-token"))) {
            throw new KubernetesException(
                    "The " + copy + " is the token of a service account, which Convoy never passes on: create it there",
                    true);
        }
        Set<String> otherUsers = existing.map(this::listOtherUsers).orElse(Set.of());
        KubernetesApi api = sides.target().apiAt(copy.to());
        if (otherUsers.isEmpty()) {
            api.apply(kind, buildCopy(kind, original, copy.to()));
        } else if (!hasSameContents(original, existing.orElseThrow())) {
            throw new KubernetesException(
                    "The " + copy + " was copied for " + String.join(", ", otherUsers)
                            + " and has other contents than this cluster's. Make the two equal, or move this cluster to another namespace",
                    true);
        }
        // The copy has one label for each cluster that uses it. A merge patch keeps the existing labels, whereas a
        // server-side apply would replace them.
        Map<String, Object> labels = new HashMap<>();
        Stream.concat(otherUsers.stream(), Stream.of(cluster()))
                .forEach(user -> labels.put(USER_LABEL_PREFIX + user, "true"));
        api.patch(kind, copy.to().namespace(), copy.name(), Map.of("metadata", Map.of("labels", labels)));
        return "The " + copy
                + (otherUsers.isEmpty() ? " was copied" : " is shared with " + String.join(", ", otherUsers));
    }

    /**
     * Deletes a copy, or only removes this cluster's label from it if other clusters use it. Returns a line for the
     * run's report.
     */
    @NeedsNoProof("It changes only Convoy's own copies of secrets and configuration.")
    String release(ResourceCopy copy) {
        ResourceKind kind = ResourceKind.named(copy.kind());
        Optional<Resource> existing =
                sides.target().find(kind, copy.to(), copy.name()).filter(ResourceCopier::isCopy);
        if (existing.isEmpty()) {
            return "There is no copy of the " + copy;
        }
        KubernetesApi api = sides.target().apiAt(copy.to());
        Set<String> otherUsers = new TreeSet<>(listOtherUsers(existing.get()));
        otherUsers.addAll(listReferringClusters(kind, copy));
        if (otherUsers.isEmpty()) {
            api.deleteIfUnchanged(kind, existing.get());
            return "Deleted the copy of the " + copy;
        }
        Map<String, Object> labels = new HashMap<>();
        labels.put(USER_LABEL_PREFIX + cluster(), null);
        otherUsers.forEach(user -> labels.put(USER_LABEL_PREFIX + user, "true"));
        api.patch(kind, copy.to().namespace(), copy.name(), Map.of("metadata", Map.of("labels", labels)));
        return "The " + copy + " stays for " + String.join(", ", otherUsers);
    }

    boolean isUsedByCluster(ResourceCopy copy) {
        return sides.target()
                .find(ResourceKind.named(copy.kind()), copy.to(), copy.name())
                .flatMap(existing -> existing.findLabel(USER_LABEL_PREFIX + cluster()))
                .isPresent();
    }

    static boolean isCopy(Resource resource) {
        return resource.findLabel(COPY_LABEL).isPresent();
    }

    static boolean hasSameContents(Resource first, Resource second) {
        return CONTENT_KEYS.stream().allMatch(key -> first.childAt(key).equals(second.childAt(key)));
    }

    /**
     * Lists the other clusters that use a copy. A copy made by an earlier Convoy release has only {@link #COPY_LABEL},
     * so the cluster in that label counts as its user.
     */
    private Set<String> listOtherUsers(Resource copy) {
        Set<String> users = copy.childAt("metadata", "labels").tree().keySet().stream()
                .filter(key -> key.startsWith(USER_LABEL_PREFIX))
                .map(key -> key.substring(USER_LABEL_PREFIX.length()))
                .collect(Collectors.toCollection(TreeSet::new));
        if (users.isEmpty()) {
            copy.findLabel(COPY_LABEL).ifPresent(users::add);
        }
        users.remove(cluster());
        return users;
    }

    /**
     * Lists the other K8ssandraClusters of the new namespace that refer to the copy, including those that Convoy did
     * not create.
     */
    private List<String> listReferringClusters(ResourceKind kind, ResourceCopy copy) {
        KubernetesSide side = sides.target();
        return side.api().list(ResourceKind.K8SSANDRA_CLUSTER, side.location().namespace()).stream()
                .map(K8ssandraCluster::new)
                .filter(other -> !other.name().equals(cluster()))
                .filter(other -> other.refersTo(kind, copy.name()))
                .map(K8ssandraCluster::name)
                .toList();
    }

    private Resource buildCopy(ResourceKind kind, Resource original, Place place) {
        Map<String, Object> copy = new LinkedHashMap<>();
        copy.put("apiVersion", kind.apiVersion());
        copy.put("kind", kind.kindName());
        copy.put(
                "metadata",
                Map.of(
                        "name",
                        original.name(),
                        "namespace",
                        place.namespace(),
                        "labels",
                        Map.of(COPY_LABEL, cluster())));
        Stream.concat(Stream.of("type"), CONTENT_KEYS.stream())
                .forEach(key -> original.valueAt(key).ifPresent(value -> copy.put(key, value)));
        return new Resource(copy);
    }

    private String cluster() {
        return sides.target().location().cluster();
    }
}
