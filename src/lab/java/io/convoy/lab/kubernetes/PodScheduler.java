package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/** Stands in for kube-scheduler. It honours the node labels that a pod requires, and uses no node with a taint. */
public record PodScheduler(LabKubernetesClient api) {

    /** Registers the worker node {@code ZONE} in the zone of the same name. */
    public void addNode(String zone) {
        api.createIfAbsent(
                LabResourceKind.NODE.collectionPath(),
                KubernetesObject.parse(
                        "metadata: {name: %s, labels: {topology.kubernetes.io/zone: %s}}".formatted(zone, zone)));
        // The API server taints a new node as not ready.
        setTaints(zone, "[]");
    }

    public void setTaints(String node, String taints) {
        api.mergePatch(
                LabResourceKind.NODE.clusterScopedPath(node), KubernetesObject.parse("spec: {taints: " + taints + "}"));
    }

    /** Returns the first node that fits. If there is none, the pod's status says why. */
    public Optional<String> selectNode(KubernetesObject pod) {
        List<KubernetesObject> nodes = api.list(LabResourceKind.NODE.collectionPath()).stream()
                .map(KubernetesObject::new)
                .toList();
        List<KubernetesObject> matching =
                nodes.stream().filter(node -> hasRequiredLabels(node, pod)).toList();
        Optional<String> selected = matching.stream()
                .filter(node -> node.spec().path("taints").isEmpty())
                .map(KubernetesObject::name)
                .findFirst();
        if (selected.isEmpty()) {
            ObjectNode patch = KubernetesObject.parse(
                    "status: {conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}");
            patch.withObject("/status/conditions/0")
                    .put(
                            "message",
                            "0/%d nodes are available: %d node(s) had untolerated taint(s), %d node(s) didn't match Pod's node affinity/selector."
                                    .formatted(nodes.size(), matching.size(), nodes.size() - matching.size()));
            api.mergePatch(LabResourceKind.POD.pathOf(pod) + "/status", patch);
        }
        return selected;
    }

    private static boolean hasRequiredLabels(KubernetesObject node, KubernetesObject pod) {
        return pod.spec().path("nodeSelector").properties().stream()
                        .allMatch(label ->
                                node.hasLabel(label.getKey(), label.getValue().asText()))
                && pod.spec()
                        .at(
                                "/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/0/matchExpressions")
                        .valueStream()
                        .allMatch(term -> term.path("values")
                                .valueStream()
                                .anyMatch(
                                        value -> node.hasLabel(term.path("key").asText(), value.asText())));
    }
}
