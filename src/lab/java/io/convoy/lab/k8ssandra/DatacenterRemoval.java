package io.convoy.lab.k8ssandra;

import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.management.ManagementClient;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.servers.LabCassandraProbe;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.Provisioner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Simulates how cass-operator deletes a CassandraDatacenter. The nodes leave the ring only if the resource has the
 * {@code decommission-on-delete} annotation. Otherwise they are stopped and remain in the ring as dead nodes.
 *
 * <p>Each pod is backed by a real Cassandra process in the lab, the set of local test servers. {@code pod.order()}
 * specifies that process.
 */
final class DatacenterRemoval {

    private final LabKubernetesCluster cluster;
    private final Lab lab;
    private final Provisioner provisioner;
    private final PodReconciler pods;
    private final Map<String, String> decommissionJobsByAddress = new HashMap<>();

    DatacenterRemoval(LabKubernetesCluster cluster, Lab lab) {
        this.cluster = cluster;
        this.lab = lab;
        this.provisioner = lab.provisioner();
        this.pods = new PodReconciler(cluster.api());
    }

    /** Performs the next step of the datacenter's deletion. */
    void reconcile(KubernetesObject resource) {
        if (!resource.hasFinalizer(K8ssandraNames.DATACENTER_FINALIZER)) {
            return;
        }
        CassandraDatacenterSpec spec = new CassandraDatacenterSpec(cluster.context(), resource);
        List<CassandraPod> allPods = spec.listPods(List.of());
        if (resource.annotation(K8ssandraNames.DECOMMISSION_ON_DELETE).isPresent()
                && hasOtherDatacenters(spec)
                && !decommissionNodes(spec, allPods)) {
            return;
        }
        boolean keepVolumes = resource.annotation(K8ssandraNames.DELETE_VOLUMES).equals(Optional.of("false"));
        if (allPods.stream().filter(pod -> !shutDownPod(pod, keepVolumes)).count() == 0) {
            pods.deletePods(spec, keepVolumes);
            Finalizers.remove(
                    cluster.api(), LabResourceKind.CASSANDRA_DATACENTER, resource, K8ssandraNames.DATACENTER_FINALIZER);
        }
    }

    private boolean hasOtherDatacenters(CassandraDatacenterSpec spec) {
        return lab.directory().nodes().stream()
                .filter(LabNode::isRunning)
                .map(LabNode::description)
                .anyMatch(node -> node.cluster().equals(spec.ringName().value())
                        && !node.datacenter().equals(spec.datacenterName()));
    }

    /**
     * Decommissions one node at a time, starting with the last, and returns true once all have left. A node that does
     * not leave blocks the others.
     */
    private boolean decommissionNodes(CassandraDatacenterSpec spec, List<CassandraPod> allPods) {
        for (int index = allPods.size() - 1; index >= 0; index--) {
            Optional<LabNode> node = lab.directory()
                    .findNode(
                            spec.ringName().value(), allPods.get(index).order().node());
            if (node.filter(LabNode::isRunning).isPresent() && !decommissionNode(node.get())) {
                return false;
            }
        }
        return true;
    }

    /**
     * Starts the node's decommission unless its job is still pending, and returns true once the node has left the ring.
     * The Management API reports a job as {@code WAITING} until it ends.
     */
    private boolean decommissionNode(LabNode node) {
        if (new LabCassandraProbe(node.address())
                .readOperationMode()
                .filter("DECOMMISSIONED"::equals)
                .isPresent()) {
            return true;
        }
        ManagementClient client = new ManagementClient(node.address());
        boolean waiting = Optional.ofNullable(decommissionJobsByAddress.get(node.address()))
                .flatMap(client::findJob)
                .filter(job -> job.path("status").asText().equals("WAITING"))
                .isPresent();
        if (!waiting) {
            decommissionJobsByAddress.put(node.address(), client.startDecommission());
        }
        return false;
    }

    /**
     * Stops the pod's process and, unless {@code keepData} is set, deletes its files. Returns true once the process has
     * ended.
     */
    private boolean shutDownPod(CassandraPod pod, boolean keepData) {
        ProvisionState state = keepData ? provisioner.stop(pod.order()) : provisioner.retire(pod.order());
        return state instanceof ProvisionState.Absent || state instanceof ProvisionState.Stopped;
    }
}
