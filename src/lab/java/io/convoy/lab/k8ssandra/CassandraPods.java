package io.convoy.lab.k8ssandra;

import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.RunningPod;
import io.convoy.lab.management.ManagementApi;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabNode;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.Provisioner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Starts the Cassandra pods of one Kubernetes cluster, and keeps their volumes. A volume is a lab node's directory: it
 * outlives the pod, and is deleted with its claim. Each pod gets another address than its predecessor.
 */
final class CassandraPods {

    private record Volume(String claimUid, CassandraPod lastPod) {}

    private final LabKubernetesCluster cluster;
    private final Lab lab;
    private final Provisioner provisioner;
    private final BiFunction<KubernetesObject, LabNode, ManagementApi> managementApis;
    private final Map<String, Volume> volumesByClaimPath = new HashMap<>();

    CassandraPods(
            LabKubernetesCluster cluster,
            Lab lab,
            BiFunction<KubernetesObject, LabNode, ManagementApi> managementApis) {
        this.cluster = cluster;
        this.lab = lab;
        this.provisioner = lab.provisioner();
        this.managementApis = managementApis;
    }

    RunningPod start(KubernetesObject pod) {
        CassandraPodSpec spec = new CassandraPodSpec(cluster.context(), pod);
        String claimUid = findClaimUid(spec.claimPath())
                .orElseThrow(() -> new LabException(spec.claimPath() + " does not exist"));
        Volume earlier = volumesByClaimPath.get(spec.claimPath());
        if (earlier != null && !earlier.claimUid().equals(claimUid)) {
            earlier.lastPod().node().retire();
        }
        NodeOrder order = spec.buildOrder(List.of(NodeOrder.ADDRESS_PLACEHOLDER), Map.of());
        LabNode node = lab.directory().registerAtNewAddress(order);
        CassandraPod runningPod =
                new CassandraPod(cluster.api(), provisioner, spec, node, managementApis.apply(pod, node));
        volumesByClaimPath.put(spec.claimPath(), new Volume(claimUid, runningPod));
        return runningPod;
    }

    private Optional<String> findClaimUid(String path) {
        return cluster.api().get(path).map(KubernetesObject::new).map(KubernetesObject::uid);
    }

    /** Deletes the data of stopped pods whose claim is gone. */
    void reclaimVolumes() {
        Map.copyOf(volumesByClaimPath).forEach((path, volume) -> {
            if (volume.lastPod().isStopped() && findClaimUid(path).isEmpty()) {
                volume.lastPod().node().retire();
                volumesByClaimPath.remove(path);
            }
        });
    }

    void killNodes() {
        volumesByClaimPath.values().forEach(volume -> volume.lastPod().node().kill());
    }
}
