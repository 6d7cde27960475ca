package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.RunningPod;
import io.convoy.lab.management.ManagementApi;
import io.convoy.lab.nodes.LabNode;
import java.util.List;

/**
 * Provides k8ssandra-operator, cass-operator and the Management API for the pods of the local test Kubernetes clusters.
 * {@link SimulatedOperators} imitates them in this JVM, and {@link RealOperators} runs their binaries.
 */
interface Operators extends AutoCloseable {

    /** Returns the CustomResourceDefinitions to install in a control-plane or a data-plane cluster. */
    List<ObjectNode> loadDefinitions(boolean isControlPlane);

    /** Installs what the operators need in a Kubernetes cluster, before its first pod starts. */
    void prepare(LabKubernetesCluster cluster);

    /**
     * Starts an operator for one pod of its Deployment.
     *
     * @param cluster the Kubernetes cluster in which the pod runs
     * @param side the control plane and the data planes to which that cluster belongs
     */
    RunningPod startOperator(
            OperatorKind operator, KubernetesObject pod, LabKubernetesCluster cluster, KubernetesSide side);

    /** Starts the Management API of a Cassandra pod, on the address of the local node that backs the pod. */
    ManagementApi startManagementApi(KubernetesObject pod, LabNode node);

    @Override
    void close();
}
