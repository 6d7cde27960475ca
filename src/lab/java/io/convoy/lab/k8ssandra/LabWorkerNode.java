package io.convoy.lab.k8ssandra;

import io.convoy.lab.files.LabWaits;
import io.convoy.lab.kubernetes.ControlLoop;
import io.convoy.lab.kubernetes.Kubelet;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.PodScheduler;
import io.convoy.lab.kubernetes.RunningPod;
import io.convoy.lab.nodes.Lab;
import java.time.Duration;
import java.util.List;

/** Runs the pods of one Kubernetes cluster: the operators and Cassandra. Any other pod is ready without running anything. */
final class LabWorkerNode implements AutoCloseable {

    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);

    private final CassandraPods cassandraPods;
    private final Kubelet kubelet;
    private final ControlLoop loop;

    LabWorkerNode(LabKubernetesCluster cluster, KubernetesSide side, Operators operators, Lab lab) {
        PodScheduler scheduler = new PodScheduler(cluster.api());
        List.of("zone-a", "zone-b").forEach(scheduler::addNode);
        CassandraPods pods = new CassandraPods(cluster, lab, operators::startManagementApi);
        Kubelet nodeKubelet = new Kubelet(cluster.api(), scheduler::selectNode, pod -> OperatorKind.findInPod(pod)
                .map(operator -> operators.startOperator(operator, pod, cluster, side))
                .orElseGet(() -> CassandraPodSpec.isCassandraPod(pod) ? pods.start(pod) : RunningPod.idle()));
        this.cassandraPods = pods;
        this.kubelet = nodeKubelet;
        this.loop = ControlLoop.start(cluster.context() + "-kubelet", () -> {
            nodeKubelet.sync();
            pods.reclaimVolumes();
        });
    }

    /** Stops everything as a failure of the machine would. Kubernetes objects and the nodes' data are kept. */
    @Override
    public void close() {
        loop.close();
        cassandraPods.killNodes();
        LabWaits.waitUntil(STOP_TIMEOUT, kubelet::stopAll);
    }
}
