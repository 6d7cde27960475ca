package io.convoy.migration.execution.condition;

/** The conditions of moves to and between Kubernetes clusters. */
public enum K8ssandraCode implements ConditionCode {
    FOREIGN_RESOURCE(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Resolve the conflict in the Kubernetes resources",
            "The resource is not this run's. Leave it alone, and follow the step's message."),

    KUBERNETES_REFUSED(
            Effect.NEED_PERSON,
            Concern.UNKNOWN,
            "Check the Kubernetes access",
            "Correct the credentials, rights or policy that the API server names. The run then continues by itself."),

    KUBERNETES_UNAVAILABLE(
            Effect.WAIT,
            Concern.UNKNOWN,
            "Check the Kubernetes API server",
            "The run continues by itself when the API server answers again."),

    OLD_RESOURCE_RECREATED(
            Effect.NEED_PERSON,
            Concern.UNKNOWN,
            "Remove the old K8ssandraCluster",
            "Remove it from the source of Argo CD, Flux or Helm without pruning, then follow the step's message."),

    PODS_NOT_STARTING(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Unblock the new pods",
            "Correct the policy, quota, nodes, image or volumes that Kubernetes names. It tries again within 17 minutes. To change the template, roll back and plan again."),
    RACKS_SHARE_ZONE(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Review the zones of the new pods",
            "Roll back, tie each rack to a zone in the template, and plan again. To accept the placement, override the step."),
    SEPARATE_RING(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Remove the separate ring",
            "Roll back first, which deletes the new pods and their volumes. Only then open the storage port in both directions, and start again."),
    SUPERUSER_DIFFERS(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Correct the superuser secret",
            "Delete the secret in the new namespace. Convoy then copies the old one."),

    VOLUMES_MISSING(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Look for the old volumes",
            "Check whether the volumes that were to be kept still exist, then override the step."),

    VOLUMES_UNPROTECTED(
            Effect.NEED_PERSON,
            Concern.DATA,
            "Protect the old volumes",
            "Set `failurePolicy: Ignore` in cass-operator's webhook configurations until the step has ended."),
    ;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Definition definition;

    K8ssandraCode(Effect effect, Concern concern, String title, String remedy) {
        this.definition = new Definition(effect, concern, title, remedy);
    }

    @Override
    public Definition definition() {
        return definition;
    }
}
