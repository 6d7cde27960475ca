package io.convoy.lab.k8ssandra;

import io.convoy.lab.kubernetes.KubernetesCluster;
import io.convoy.lab.kubernetes.KubernetesLab;
import io.convoy.lab.nodes.Lab;
import java.util.List;
import java.util.Map;

/**
 * Simulates k8ssandra-operator and cass-operator in both Kubernetes clusters of a lab, as if installed by Helm in the
 * old one and by kustomize in the new one. An operator runs while this object is open and its Deployment has replicas.
 */
public final class LabOperators implements AutoCloseable {

    private final Rings rings;
    private final ManagementApis pods;
    private final List<OperatorLoop> loops;

    private LabOperators(Rings rings, ManagementApis pods, List<OperatorLoop> loops) {
        this.rings = rings;
        this.pods = pods;
        this.loops = loops;
    }

    /** Installs and starts the operators, which run their Cassandra nodes in the given lab. */
    public static LabOperators start(KubernetesLab kubernetes, Lab lab) {
        install(
                kubernetes.oldCluster(),
                Map.of(
                        Operator.K8SSANDRA, "k8ssandra-operator",
                        Operator.CASS, "k8ssandra-operator-cass-operator"));
        install(
                kubernetes.newCluster(),
                Map.of(
                        Operator.K8SSANDRA, "k8ssandra-operator",
                        Operator.CASS, "cass-operator-controller-manager"));
        new OperatorDeployments(kubernetes.oldCluster().api()).markAsRelease("k8ssandra-operator");
        Rings rings = new Rings(lab);
        ManagementApis pods = new ManagementApis();
        return new LabOperators(
                rings,
                pods,
                List.of(
                        OperatorLoop.start(kubernetes.oldCluster(), lab, rings, pods),
                        OperatorLoop.start(kubernetes.newCluster(), lab, rings, pods)));
    }

    /**
     * Makes the next rebuild of a pod fail. Its node receives no data, and the operators carry on as the real ones do.
     */
    public void breakRebuildOf(String pod) {
        pods.breakRebuildOf(pod);
    }

    private static void install(KubernetesCluster cluster, Map<Operator, String> names) {
        new OperatorDeployments(cluster.api()).install(names);
    }

    /**
     * Stops the operators as if their machines had failed. Cassandra nodes and Kubernetes objects are left in place.
     */
    @Override
    public void close() {
        loops.forEach(OperatorLoop::close);
        pods.close();
        rings.close();
    }
}
