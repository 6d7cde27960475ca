package io.convoy.lab.k8ssandra;

import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.management.ManagementClient;
import io.convoy.lab.servers.LabCassandraProbe;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Simulates how cass-operator deletes a CassandraDatacenter. The nodes leave the ring only if the resource has the
 * {@code decommission-on-delete} annotation. Otherwise they are stopped and remain in the ring as dead nodes.
 */
final class DatacenterRemoval {

    private final LabKubernetesClient api;
    private final Map<String, String> decommissionJobsByAddress = new HashMap<>();

    DatacenterRemoval(LabKubernetesClient api) {
        this.api = api;
    }

    /** Performs the next step of the datacenter's deletion. */
    void reconcile(CassandraDatacenterSpec spec) {
        KubernetesObject resource = spec.resource();
        if (!resource.hasFinalizer(K8ssandraNames.DATACENTER_FINALIZER)) {
            return;
        }
        List<KubernetesObject> pods = spec.listPods(api);
        if (!pods.isEmpty()) {
            boolean mustDecommission =
                    resource.annotation(K8ssandraNames.DECOMMISSION_ON_DELETE).isPresent();
            // The stream stops at the first node that has not left, so the nodes leave one at a time.
            if (!mustDecommission
                    || pods.stream()
                            .map(CassandraDatacenterReconciler::addressOf)
                            .allMatch(this::decommissionNode)) {
                spec.applyStatefulSets(api, 0);
            }
            return;
        }
        if (!resource.annotation(K8ssandraNames.DELETE_VOLUMES).equals(Optional.of("false"))) {
            api.list(LabResourceKind.VOLUME_CLAIM.namespacePath(resource.namespace())).stream()
                    .map(KubernetesObject::new)
                    .filter(spec::owns)
                    .forEach(claim -> api.delete(LabResourceKind.VOLUME_CLAIM.pathOf(claim)));
        }
        // The real operator also removes the finalizers of others.
        api.mergePatch(
                LabResourceKind.CASSANDRA_DATACENTER.pathOf(resource),
                KubernetesObject.parse("metadata: {finalizers: null}"));
    }

    /**
     * Starts the node's decommission unless its job is still pending, and returns true once the node has left the ring or is
     * down. The Management API reports a job as {@code WAITING} until it ends.
     */
    private boolean decommissionNode(String address) {
        if (new LabCassandraProbe(address)
                .readOperationMode()
                .filter(mode -> !mode.equals("DECOMMISSIONED"))
                .isEmpty()) {
            return true;
        }
        ManagementClient client = new ManagementClient(address);
        boolean waiting = Optional.ofNullable(decommissionJobsByAddress.get(address))
                .flatMap(client::findJob)
                .filter(job -> job.path("status").asText().equals("WAITING"))
                .isPresent();
        if (!waiting) {
            decommissionJobsByAddress.put(address, client.startDecommission());
        }
        return false;
    }
}
