package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.RunningPod;
import io.convoy.lab.management.ManagementApi;
import io.convoy.lab.nodes.LabNode;
import java.util.List;

/** The programs in K8ssandra's pods, which are either simulated or real. */
interface Operators extends AutoCloseable {

    List<ObjectNode> loadDefinitions(boolean isControlPlane);

    /** Prepares a cluster before its first pod starts. */
    void prepare(LabKubernetesCluster cluster);

    RunningPod startOperator(
            OperatorKind operator, KubernetesObject pod, LabKubernetesCluster cluster, KubernetesSide side);

    ManagementApi startManagementApi(KubernetesObject pod, LabNode node);

    @Override
    void close();
}
