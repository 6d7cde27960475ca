package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.engine.k8ssandra.model.ResourceKind.CASSANDRA_DATACENTER;
import static io.convoy.engine.k8ssandra.model.ResourceKind.VOLUME_CLAIM;

import io.convoy.engine.k8ssandra.model.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How cass-operator reconciles the CassandraDatacenters of one Kubernetes cluster. It starts or restarts one node in each pass. */
record CassOperator(KubernetesCluster cluster, Site site) {
    void reconcile() {
        for (Resource datacenter : cluster.api.list(CASSANDRA_DATACENTER)) {
            if (datacenter.isBeingDeleted()) {
                finalizeDeletion(datacenter);
            } else {
                cluster.api.setFinalizer(CASSANDRA_DATACENTER, datacenter.name(), true);
                scaleUp(datacenter);
                startNextNode(datacenter);
                reportStatus(datacenter);
            }
        }
    }

    /** The nodes stop without leaving the ring. */
    private void finalizeDeletion(Resource datacenter) {
        List<StatefulPod> pods = cluster.listPods(datacenter.name());
        pods.forEach(pod -> pod.isWanted = false);
        site.wakeUp();
        if (pods.stream().allMatch(pod -> pod.address.isEmpty())) {
            if (!datacenter.findAnnotation("cassandra.datastax.com/delete-pvc").equals(Optional.of("false"))) {
                pods.forEach(pod -> cluster.api.delete(VOLUME_CLAIM, pod.claim));
            }
            cluster.api.setFinalizer(CASSANDRA_DATACENTER, datacenter.name(), false);
        }
    }

    private void scaleUp(Resource datacenter) {
        cluster.pods.removeIf(pod -> pod.datacenter.equals(datacenter.name())
                && !pod.isWanted
                && cluster.api.find(VOLUME_CLAIM, pod.claim).isEmpty());
        List<String> racks = datacenter.textsAt("spec", "racks");
        for (int index = cluster.listPods(datacenter.name()).size();
                index < datacenter.intAt("spec", "size").orElseThrow();
                index++) {
            cluster.addPod(datacenter.name(), racks.get(index % racks.size()));
        }
        cluster.listPods(datacenter.name()).forEach(pod -> pod.isWanted = true);
    }

    private void startNextNode(Resource datacenter) {
        List<StatefulPod> pods = cluster.listPods(datacenter.name());
        Optional<Object> config = datacenter.valueAt("spec", "config");
        for (StatefulPod pod : pods) {
            if (pod.address.isPresent()) {
                pod.config = pod.config.or(() -> config);
                if (tryToStart(pod, pod.address.get())) {
                    site.record("cass-operator starts " + pod.name + " at " + pod.address.get());
                    site.wakeUp();
                    return;
                }
            }
        }
        if (pods.stream().allMatch(StatefulPod::isReady)) {
            pods.stream().filter(pod -> !pod.config.equals(config)).findFirst().ifPresent(StatefulPod::delete);
        }
    }

    private boolean tryToStart(StatefulPod pod, String address) {
        if (!site.storagePort.isOver() && site.listPods().allMatch(other -> other.node.isEmpty())) {
            boolean isStarting = !pod.hasOwnRing;
            pod.hasOwnRing = true;
            return isStarting;
        }
        if (pod.node.isEmpty()) {
            pod.node = site.ring.join(address, pod.datacenter, pod.rack, site.listSeeds());
            pod.hasOwnRing &= pod.node.isEmpty();
            return pod.node.isPresent();
        }
        if (pod.canRejoin()) {
            pod.node = pod.node.map(node -> node.rejoin(address));
            return true;
        }
        return pod.restartCassandra();
    }

    /** The condition {@code Ready} stays true when a pod is lost later. */
    private void reportStatus(Resource datacenter) {
        boolean isReady = cluster.listPods(datacenter.name()).stream()
                .allMatch(pod ->
                        (pod.isReady() || pod.hasOwnRing) && pod.config.equals(datacenter.valueAt("spec", "config")));
        cluster.api.set(
                CASSANDRA_DATACENTER,
                datacenter.name(),
                Map.of(
                        "observedGeneration",
                        ApiServer.generationOf(datacenter),
                        "cassandraOperatorProgress",
                        isReady ? "Ready" : "Updating",
                        "conditions",
                        List.of(Map.of(
                                "type",
                                "Ready",
                                "status",
                                isReady || datacenter.isConditionTrue("Ready") ? "True" : "False"))),
                "status");
    }
}
