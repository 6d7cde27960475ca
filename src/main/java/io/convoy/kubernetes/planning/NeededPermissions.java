package io.convoy.kubernetes.planning;

import static io.convoy.kubernetes.model.ResourceKind.CASSANDRA_DATACENTER;
import static io.convoy.kubernetes.model.ResourceKind.DEPLOYMENT;
import static io.convoy.kubernetes.model.ResourceKind.K8SSANDRA_CLUSTER;
import static io.convoy.kubernetes.model.ResourceKind.SECRET;
import static io.convoy.kubernetes.model.ResourceKind.VOLUME_CLAIM;

import io.convoy.kubernetes.client.Permission;
import io.convoy.kubernetes.model.ResourceKind;
import java.util.List;
import java.util.stream.Stream;

/** What a plan does on each side, as roles of Kubernetes name it; {@code k8s/rbac} has a role for each side with just that. */
final class NeededPermissions {

    private NeededPermissions() {}

    static List<Permission> old(String namespace) {
        return Stream.of(
                        of(K8SSANDRA_CLUSTER, namespace, "get", "delete"),
                        of(CASSANDRA_DATACENTER, namespace, "get", "patch"),
                        of(SECRET, namespace, "get"),
                        of(VOLUME_CLAIM, namespace, "list", "delete"))
                .flatMap(permissions -> permissions)
                .toList();
    }

    static List<Permission> fresh(String namespace) {
        return Stream.of(
                        of(K8SSANDRA_CLUSTER, namespace, "get", "create", "patch", "delete"),
                        of(CASSANDRA_DATACENTER, namespace, "get", "list"),
                        of(SECRET, namespace, "get", "create", "patch", "delete"))
                .flatMap(permissions -> permissions)
                .toList();
    }

    /** On the new side, where its operator may be asked to rebuild. */
    static List<Permission> rebuild(String namespace) {
        return of(ResourceKind.CASSANDRA_TASK, namespace, "get", "delete").toList();
    }

    /** On the new side of a cluster that may have Medusa. */
    static List<Permission> backup(String namespace) {
        return Stream.concat(
                        of(ResourceKind.MEDUSA_BACKUP_JOB, namespace, "get", "create", "patch"),
                        of(ResourceKind.MEDUSA_BACKUP, namespace, "get"))
                .toList();
    }

    /** In the namespaces where the operators were found. */
    static List<Permission> operators(String namespace) {
        return of(DEPLOYMENT, namespace, "get", "patch").toList();
    }

    private static Stream<Permission> of(ResourceKind kind, String namespace, String... verbs) {
        return Stream.of(verbs).map(verb -> new Permission(verb, kind, namespace));
    }
}
