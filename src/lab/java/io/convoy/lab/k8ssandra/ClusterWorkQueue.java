package io.convoy.lab.k8ssandra;

import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when the simulated k8ssandra-operator reconciles a cluster. Like the real one, it does so after a change to the
 * cluster's spec, annotations or datacenters, and retries an error with a backoff that doubles up to 1000 s.
 */
final class ClusterWorkQueue {

    private static final Duration FIRST_BACKOFF = Duration.ofMillis(250);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(1_000);

    /** The outcome of a cluster's last pass. The backoff is zero if the pass succeeded. */
    private record LastPass(String inputs, long endNanos, Duration backoff) {

        boolean isRetryDue() {
            return !backoff.isZero() && System.nanoTime() - endNanos > backoff.toNanos();
        }
    }

    private final KubernetesSide side;
    private final K8ssandraClusterReconciler reconciler;
    private final Map<String, LastPass> lastPassesByUid = new HashMap<>();

    ClusterWorkQueue(KubernetesSide side, K8ssandraClusterReconciler reconciler) {
        this.side = side;
        this.reconciler = reconciler;
    }

    void reconcileIfDue(KubernetesObject cluster) {
        String inputs = describeInputs(cluster);
        Optional<LastPass> last = Optional.ofNullable(lastPassesByUid.get(cluster.uid()))
                .filter(pass -> pass.inputs().equals(inputs));
        if (last.filter(pass -> !pass.isRetryDue()).isPresent()) {
            return;
        }
        switch (reconciler.reconcile(LabResourceKind.K8SSANDRA_CLUSTER.pathOf(cluster))) {
            case DONE -> lastPassesByUid.put(cluster.uid(), new LastPass(inputs, System.nanoTime(), Duration.ZERO));
            case FAILED ->
                lastPassesByUid.put(
                        cluster.uid(),
                        new LastPass(
                                inputs,
                                System.nanoTime(),
                                last.map(pass -> Collections.min(
                                                List.of(pass.backoff().multipliedBy(2), MAX_BACKOFF)))
                                        .orElse(FIRST_BACKOFF)));
            case WAITING ->
                lastPassesByUid.put(cluster.uid(), new LastPass(inputs, System.nanoTime(), Duration.ofSeconds(1)));
        }
    }

    private String describeInputs(KubernetesObject cluster) {
        return cluster.generation() + " " + cluster.json().at("/metadata/annotations")
                + side.clusters()
                        .flatMap(plane -> plane.api().listCached(LabResourceKind.CASSANDRA_DATACENTER).stream())
                        .filter(datacenter -> ManagedDatacenter.belongsTo(datacenter, cluster))
                        .map(datacenter -> datacenter
                                .json()
                                .at("/metadata/resourceVersion")
                                .asText())
                        .toList();
    }
}
