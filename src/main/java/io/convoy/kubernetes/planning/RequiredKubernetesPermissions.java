package io.convoy.kubernetes.planning;

import static io.convoy.kubernetes.model.ResourceKind.CASSANDRA_DATACENTER;
import static io.convoy.kubernetes.model.ResourceKind.DEPLOYMENT;
import static io.convoy.kubernetes.model.ResourceKind.K8SSANDRA_CLUSTER;
import static io.convoy.kubernetes.model.ResourceKind.SECRET;
import static io.convoy.kubernetes.model.ResourceKind.VOLUME_CLAIM;

import io.convoy.kubernetes.client.RbacPermission;
import io.convoy.kubernetes.model.ResourceKind;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the RBAC permissions that a plan needs on the source and target Kubernetes clusters. The roles in {@code
 * k8s/rbac} grant exactly these.
 */
final class RequiredKubernetesPermissions {

    private RequiredKubernetesPermissions() {}

    static List<RbacPermission> forSource(String namespace) {
        return Stream.of(
                        of(K8SSANDRA_CLUSTER, namespace, "get", "delete"),
                        of(CASSANDRA_DATACENTER, namespace, "get", "patch"),
                        of(SECRET, namespace, "get"),
                        of(VOLUME_CLAIM, namespace, "list", "delete"))
                .flatMap(permissions -> permissions)
                .toList();
    }

    static List<RbacPermission> forTarget(String namespace) {
        return Stream.of(
                        of(K8SSANDRA_CLUSTER, namespace, "get", "create", "patch", "delete"),
                        of(CASSANDRA_DATACENTER, namespace, "get", "list"),
                        of(SECRET, namespace, "get", "create", "patch", "delete"))
                .flatMap(permissions -> permissions)
                .toList();
    }

    /**
     * Returns the additional permissions that Convoy needs on the target Kubernetes cluster if k8ssandra-operator may
     * be asked to rebuild a datacenter there.
     */
    static List<RbacPermission> forRebuild(String namespace) {
        return of(ResourceKind.CASSANDRA_TASK, namespace, "get", "delete").toList();
    }

    /**
     * Returns the permissions for Medusa backups. They are needed in the target Kubernetes cluster if the Cassandra
     * cluster may use Medusa.
     */
    static List<RbacPermission> forBackup(String namespace) {
        return Stream.concat(
                        of(ResourceKind.MEDUSA_BACKUP_JOB, namespace, "get", "create", "patch"),
                        of(ResourceKind.MEDUSA_BACKUP, namespace, "get"))
                .toList();
    }

    /** Returns the permissions for pausing the operators that run in the given namespace. */
    static List<RbacPermission> forOperators(String namespace) {
        return of(DEPLOYMENT, namespace, "get", "patch").toList();
    }

    private static Stream<RbacPermission> of(ResourceKind kind, String namespace, String... verbs) {
        return Stream.of(verbs).map(verb -> new RbacPermission(verb, kind, namespace));
    }
}
