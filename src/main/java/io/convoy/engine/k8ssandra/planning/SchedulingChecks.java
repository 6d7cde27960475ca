package io.convoy.engine.k8ssandra.planning;

import io.convoy.common.base.Plurals;
import io.convoy.engine.k8ssandra.client.KubernetesApi;
import io.convoy.engine.k8ssandra.client.RbacPermission;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Rack;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.DatacenterSnapshot;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads what would keep a new datacenter's pods from starting: the Pod Security level, quotas, and the worker nodes' labels and taints.
 * The roles of release 0.4.0 allow none of these reads, so a missing permission is only a warning.
 */
final class SchedulingChecks {

    private final PermissionCheck access;
    private final K8ssandraDatacenter datacenter;
    private final Place place;
    private final List<String> missingPermissions = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    private SchedulingChecks(PermissionCheck access, DatacenterSnapshot datacenter) {
        this.access = access;
        this.datacenter = datacenter.spec();
        this.place = datacenter.location().place();
    }

    static List<Finding> findProblems(PermissionCheck access, DatacenterSnapshot datacenter) {
        return new SchedulingChecks(access, datacenter).check();
    }

    private List<Finding> check() {
        KubernetesApi api = access.side().apiAt(place);
        String namespace = place.namespace();
        if (isAllowed(
                new RbacPermission("get", ResourceKind.NAMESPACE, namespace, namespace), "the Pod Security level")) {
            api.find(ResourceKind.NAMESPACE, namespace, namespace).ifPresent(this::checkPodSecurity);
        }
        if (isAllowed(new RbacPermission("list", ResourceKind.RESOURCE_QUOTA, namespace), "quotas")) {
            api.list(ResourceKind.RESOURCE_QUOTA, namespace).forEach(this::checkQuota);
        }
        if (isAllowed(
                new RbacPermission("list", ResourceKind.NODE, KubernetesApi.ALL_NAMESPACES), "zones and taints")) {
            List<Resource> nodes = api.list(ResourceKind.NODE, KubernetesApi.ALL_NAMESPACES);
            datacenter.racks().forEach(rack -> checkNodes(rack, nodes));
        }
        if (!isAllowed(new RbacPermission("list", ResourceKind.EVENT, namespace), "why a pod is refused")
                || !missingPermissions.isEmpty()) {
            add(
                    Severity.WARNING,
                    "Convoy cannot see " + String.join(", ", missingPermissions) + ".",
                    "Apply this release's roles of k8s/rbac on the new side, or check these yourself.");
        }
        return List.copyOf(findings);
    }

    private boolean isAllowed(RbacPermission permission, String purpose) {
        boolean isAllowed = access.isAllowed(place, permission);
        if (!isAllowed) {
            missingPermissions.add(purpose + " (it may not " + permission + ")");
        }
        return isAllowed;
    }

    /** Only the API server can judge a customised pod, so a seccomp profile turns the blocker into a warning. */
    private void checkPodSecurity(Resource namespace) {
        if (namespace.findLabel("pod-security.kubernetes.io/enforce").equals(Optional.of("restricted"))) {
            add(
                    datacenter
                                    .findText("podSecurityContext", "seccompProfile", "type")
                                    .isPresent()
                            ? Severity.WARNING
                            : Severity.BLOCKER,
                    "The " + place
                            + " enforces the Pod Security level 'restricted', which cass-operator's default pods violate.",
                    "Lower it to 'baseline', or set a podSecurityContext with a seccompProfile and each container's securityContext in the template.");
        }
    }

    /** Sidecars and other datacenters are not counted, so the need is a lower bound. A quota with scopes may not apply. */
    private void checkQuota(Resource quota) {
        boolean hasScopes = quota.hasValueAt("spec", "scopes") || quota.hasValueAt("spec", "scopeSelector");
        new TreeMap<>(quota.childAt("spec", "hard").tree())
                .forEach((key, limit) -> findNeedOfPod(key).ifPresent(need -> {
                    String used = quota.textAt("status", "used", key).orElse("0");
                    if (parseQuantity(need)
                                    .multiply(BigDecimal.valueOf(datacenter.size()))
                                    .add(parseQuantity(used))
                                    .compareTo(parseQuantity(limit.toString()))
                            > 0) {
                        add(
                                hasScopes ? Severity.WARNING : Severity.BLOCKER,
                                "The ResourceQuota %s limits %s to %s, with %s in use. Each of the %d pods needs %s."
                                        .formatted(quota.name(), key, limit, used, datacenter.size(), need),
                                "Raise the quota in " + place + ".");
                    }
                }));
    }

    private Optional<String> findNeedOfPod(String quotaKey) {
        return switch (quotaKey) {
            case "pods", "count/pods", "persistentvolumeclaims", "count/persistentvolumeclaims" -> Optional.of("1");
            case "requests.storage" ->
                datacenter.findText(
                        "storageConfig", "cassandraDataVolumeClaimSpec", "resources", "requests", "storage");
            case "cpu", "requests.cpu" -> datacenter.findText("resources", "requests", "cpu");
            case "memory", "requests.memory" -> datacenter.findText("resources", "requests", "memory");
            case "limits.cpu" -> datacenter.findText("resources", "limits", "cpu");
            case "limits.memory" -> datacenter.findText("resources", "limits", "memory");
            default -> Optional.empty();
        };
    }

    private static BigDecimal parseQuantity(String text) {
        try {
            return Quantity.parse(text).getNumericalAmount();
        } catch (IllegalArgumentException | ArithmeticException e) {
            // The dry run reports a template's malformed quantity.
            return BigDecimal.ZERO;
        }
    }

    /** An autoscaler may add nodes once the pods exist, so too few are only a warning. */
    private void checkNodes(Rack rack, List<Resource> nodes) {
        List<Resource> matching = nodes.stream()
                .filter(node -> node.childAt("metadata", "labels")
                        .tree()
                        .entrySet()
                        .containsAll(rack.nodeLabels().entrySet()))
                .toList();
        long usable = matching.stream()
                .filter(node -> listUntoleratedTaints(node).isEmpty())
                .count();
        int needed = datacenter.findText("softPodAntiAffinity").equals(Optional.of("true"))
                ? 1
                : datacenter.podsPerRack().getOrDefault(rack.name(), 0);
        if (usable < needed) {
            List<String> taints = matching.stream()
                    .flatMap(node -> listUntoleratedTaints(node).stream())
                    .distinct()
                    .toList();
            add(
                    Severity.WARNING,
                    "Rack " + rack.name() + " needs " + Plurals.format(needed, "worker node")
                            + (rack.nodeLabels().isEmpty() ? "" : " with the labels " + rack.nodeLabels())
                            + ", and can use " + usable + "."
                            + (taints.isEmpty() ? "" : " Its pods do not tolerate the taints " + taints + "."),
                    "Add nodes, unless an autoscaler will, or correct the racks and tolerations in the template.");
        }
    }

    private List<String> listUntoleratedTaints(Resource node) {
        List<Resource> tolerations = (datacenter.datacenterSpec().hasValueAt("tolerations")
                        ? datacenter.datacenterSpec()
                        : datacenter.clusterSpec())
                .listAt("tolerations");
        return node.listAt("spec", "taints").stream()
                .filter(taint -> !taint.textAt("effect").equals(Optional.of("PreferNoSchedule")))
                .filter(taint -> tolerations.stream().noneMatch(toleration -> isTolerated(taint, toleration)))
                .flatMap(taint -> taint.textAt("key").stream())
                .toList();
    }

    private static boolean isTolerated(Resource taint, Resource toleration) {
        return Stream.of("key", "effect")
                        .allMatch(field -> toleration.textAt(field).isEmpty()
                                || toleration.textAt(field).equals(taint.textAt(field)))
                && (toleration.textAt("operator").equals(Optional.of("Exists"))
                        || toleration.textAt("value").equals(taint.textAt("value")));
    }

    private void add(Severity severity, String message, String remedy) {
        findings.add(new Finding(severity, "pods of " + datacenter.cassandraName(), message, remedy));
    }
}
