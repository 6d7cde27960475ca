package io.convoy.lab.k8ssandra;

import io.convoy.lab.kubernetes.KubernetesLab;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.nodes.Lab;
import java.util.List;
import java.util.Map;

/**
 * Simulates k8ssandra-operator and cass-operator in both Kubernetes clusters of a lab, as if installed by Helm in the
 * old one and by kustomize in the new one. An operator runs while this object is open and its Deployment has replicas.
 */
public final class LabOperators implements AutoCloseable {

    private final RingAdminSessions ringSessions;
    private final ManagementApiServers managementApis;
    private final List<OperatorLoop> loops;

    private LabOperators(
            RingAdminSessions ringSessions, ManagementApiServers managementApis, List<OperatorLoop> loops) {
        this.ringSessions = ringSessions;
        this.managementApis = managementApis;
        this.loops = loops;
    }

    /** Installs and starts the simulated Kubernetes operators, which run their Cassandra nodes in the given lab. */
    public static LabOperators start(KubernetesLab kubernetes, Lab lab) {
        installOperators(
                kubernetes.oldCluster(),
                Map.of(
                        SimulatedOperator.K8SSANDRA, "k8ssandra-operator",
                        SimulatedOperator.CASS, "k8ssandra-operator-cass-operator"));
        installOperators(
                kubernetes.newCluster(),
                Map.of(
                        SimulatedOperator.K8SSANDRA, "k8ssandra-operator",
                        SimulatedOperator.CASS, "cass-operator-controller-manager"));
        new OperatorDeployments(kubernetes.oldCluster().api()).markAsHelmRelease("k8ssandra-operator");
        RingAdminSessions ringSessions = new RingAdminSessions(lab);
        ManagementApiServers managementApis = new ManagementApiServers();
        return new LabOperators(
                ringSessions,
                managementApis,
                List.of(
                        OperatorLoop.start(kubernetes.oldCluster(), lab, ringSessions, managementApis),
                        OperatorLoop.start(kubernetes.newCluster(), lab, ringSessions, managementApis)));
    }

    /**
     * Makes the next rebuild of a pod fail. Its node receives no data, and the simulated operators still continue and
     * treat the rebuild as finished, as the real ones do.
     */
    public void failNextRebuildOf(String pod) {
        managementApis.failNextRebuildOf(pod);
    }

    private static void installOperators(LabKubernetesCluster cluster, Map<SimulatedOperator, String> deploymentNames) {
        new OperatorDeployments(cluster.api()).install(deploymentNames);
    }

    /**
     * Stops the operators as if their machines had failed. Cassandra nodes and Kubernetes objects are left in place.
     */
    @Override
    public void close() {
        loops.forEach(OperatorLoop::close);
        managementApis.close();
        ringSessions.close();
    }
}
