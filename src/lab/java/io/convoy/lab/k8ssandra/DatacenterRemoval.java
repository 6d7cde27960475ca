package io.convoy.lab.k8ssandra;

import io.convoy.lab.kubernetes.KubernetesCluster;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;
import io.convoy.lab.management.ManagementClient;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.servers.CassandraLook;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.Provisioner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Simulates how cass-operator deletes a CassandraDatacenter. The nodes leave the ring only if the resource has the
 * {@code decommission-on-delete} annotation. Otherwise they are stopped and remain in the ring as dead nodes.
 */
final class DatacenterRemoval {

    private final KubernetesCluster cluster;
    private final Lab lab;
    private final Provisioner provisioner;
    private final PodKeeper pods;
    private final Map<String, String> decommissions = new HashMap<>();

    DatacenterRemoval(KubernetesCluster cluster, Lab lab) {
        this.cluster = cluster;
        this.lab = lab;
        this.provisioner = lab.provisioner();
        this.pods = new PodKeeper(cluster.api());
    }

    /** Performs the next step of the datacenter's deletion. */
    void reconcile(KubernetesObject resource) {
        if (!resource.hasFinalizer(Names.DATACENTER_FINALIZER)) {
            return;
        }
        DatacenterWish wish = new DatacenterWish(cluster.context(), resource);
        List<CassandraPod> all = wish.pods(List.of());
        if (resource.annotation(Names.DECOMMISSION_ON_DELETE).isPresent()
                && hasOthers(wish)
                && !areDecommissioned(wish, all)) {
            return;
        }
        boolean keep = resource.annotation(Names.DELETE_VOLUMES).equals(Optional.of("false"));
        if (all.stream().filter(pod -> !isGone(pod, keep)).count() == 0) {
            pods.clear(wish, keep);
            Finalizers.remove(cluster.api(), ResourceKind.CASSANDRA_DATACENTER, resource, Names.DATACENTER_FINALIZER);
        }
    }

    private boolean hasOthers(DatacenterWish wish) {
        return lab.directory().nodes().stream()
                .filter(LabNode::isRunning)
                .map(LabNode::description)
                .anyMatch(node -> node.cluster().equals(wish.ring().value())
                        && !node.datacenter().equals(wish.datacenter()));
    }

    /**
     * Decommissions one node at a time, starting with the last, and returns true once all have left. A node that does
     * not leave blocks the others.
     */
    private boolean areDecommissioned(DatacenterWish wish, List<CassandraPod> all) {
        for (int number = all.size() - 1; number >= 0; number--) {
            Optional<LabNode> node = lab.directory()
                    .node(wish.ring().value(), all.get(number).order().node());
            if (node.filter(LabNode::isRunning).isPresent() && !isDecommissioned(node.get())) {
                return false;
            }
        }
        return true;
    }

    private boolean isDecommissioned(LabNode node) {
        if (new CassandraLook(node.address())
                .operationMode()
                .filter("DECOMMISSIONED"::equals)
                .isPresent()) {
            return true;
        }
        ManagementClient pod = new ManagementClient(node.address());
        boolean waiting = Optional.ofNullable(decommissions.get(node.address()))
                .flatMap(pod::job)
                .filter(job -> job.path("status").asText().equals("WAITING"))
                .isPresent();
        if (!waiting) {
            decommissions.put(node.address(), pod.decommission());
        }
        return false;
    }

    private boolean isGone(CassandraPod pod, boolean keepData) {
        ProvisionState state = keepData ? provisioner.stop(pod.order()) : provisioner.retire(pod.order());
        return state instanceof ProvisionState.Absent || state instanceof ProvisionState.Stopped;
    }
}
