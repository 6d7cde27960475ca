package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.engine.k8ssandra.model.ResourceKind.K8SSANDRA_CLUSTER;
import static io.convoy.engine.k8ssandra.model.ResourceKind.MEDUSA_BACKUP_SCHEDULE;

import io.convoy.engine.cassandra.simulation.HostedNode;
import io.convoy.engine.cassandra.simulation.HostedRing;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.simulation.Trace;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The old or the new side: a control plane and its data planes. Their controllers run soon after each change, and with a backoff while work is left. */
final class Site {
    private static final Duration WATCH_DELAY = Duration.ofSeconds(4);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(1_000);

    final String name;
    final HostedRing ring;
    final KubernetesCluster controlPlane;

    /** The control plane, followed by the data planes. */
    final List<KubernetesCluster> planes = new ArrayList<>();

    /** How long the first pods reach no seed. A later cut is the ring's fault {@code partition}. */
    final Outage storagePort = new Outage();

    /** Increases whenever a resource or a pod may have changed. */
    int changes;

    private Instant nextPassAt = Instant.MAX;
    private Duration backoff = WATCH_DELAY;

    Site(String name, HostedRing ring, int dataPlanes) {
        this.name = name;
        this.ring = ring;
        this.controlPlane = new KubernetesCluster(new ApiServer(name, this::wakeUp), ring, true);
        planes.add(controlPlane);
        for (int number = 1; number <= dataPlanes; number++) {
            planes.add(new KubernetesCluster(new ApiServer(name + "-plane" + number, this::wakeUp), ring, false));
        }
    }

    /** Creates the resources of a cluster whose nodes already run. */
    void adopt(Map<String, Object> manifest) {
        controlPlane.api.apply(K8SSANDRA_CLUSTER, Manifests.CLUSTER, manifest);
        K8ssandraCluster cluster = findCluster().orElseThrow();
        for (K8ssandraDatacenter datacenter : cluster.datacenters()) {
            KubernetesCluster plane = planeOf(datacenter);
            for (HostedNode node : ring.listMembers(datacenter.cassandraName())) {
                StatefulPod pod = plane.addPod(datacenter.resourceName(), node.rack());
                pod.node = Optional.of(node);
                pod.create(node.address());
            }
            new K8ssandraOperator(this).applyDatacenter(cluster, datacenter);
            new CassOperator(plane, this).reconcile();
            if (cluster.hasMedusa()) {
                plane.api.apply(
                        MEDUSA_BACKUP_SCHEDULE,
                        "daily-" + datacenter.resourceName(),
                        Map.of("spec", Map.of("backupSpec", Map.of("cassandraDatacenter", datacenter.resourceName()))));
            }
        }
        reconcile();
    }

    Optional<K8ssandraCluster> findCluster() {
        return controlPlane.api.find(K8SSANDRA_CLUSTER, Manifests.CLUSTER).map(K8ssandraCluster::new);
    }

    boolean hasLiveCluster() {
        return findCluster()
                .filter(cluster -> !cluster.resource().isBeingDeleted())
                .isPresent();
    }

    KubernetesCluster planeOf(K8ssandraDatacenter datacenter) {
        return datacenter
                .context()
                .map(context -> findPlane(name + "-" + context).orElseThrow())
                .orElse(controlPlane);
    }

    Optional<KubernetesCluster> findPlane(String context) {
        return planes.stream()
                .filter(plane -> plane.api.context.equals(context))
                .findFirst();
    }

    Stream<StatefulPod> listPods() {
        return planes.stream().flatMap(plane -> plane.pods.stream());
    }

    Stream<OperatorDeployment> listOperators() {
        return planes.stream().flatMap(plane -> Stream.of(plane.k8ssandraOperator, plane.cassOperator));
    }

    List<Resource> list(ResourceKind kind) {
        return planes.stream().flatMap(plane -> plane.api.list(kind).stream()).toList();
    }

    List<String> listSeeds() {
        return Stream.concat(
                        listPods().flatMap(pod -> pod.address.stream()),
                        findCluster().stream()
                                .flatMap(cluster ->
                                        cluster.resource().textsAt("spec", "cassandra", "additionalSeeds").stream()))
                .toList();
    }

    void record(String event) {
        ring.beans().get(Trace.class).record("on the " + name + " side, " + event);
    }

    void wakeUp() {
        changes++;
        backoff = WATCH_DELAY;
        schedulePass();
    }

    /** Runs one pass of every controller that is up. */
    void reconcile() {
        boolean isSettled = true;
        for (KubernetesCluster plane : planes) {
            if (plane.api.outage.isOver()) {
                plane.runControllers();
            }
            if (plane.cassOperator.isRunning()) {
                new CassOperator(plane, this).reconcile();
                new RebuildTasks(plane).reconcile();
            }
            if (plane.k8ssandraOperator.isRunning()) {
                K8ssandraOperator.runBackups(plane);
            }
            isSettled &= new RebuildTasks(plane).listRunning().findAny().isEmpty()
                    && plane.pods.stream().allMatch(pod -> pod.isReady() || !pod.isWanted);
        }
        if (controlPlane.k8ssandraOperator.isReconciling()) {
            isSettled &=
                    findCluster().map(new K8ssandraOperator(this)::reconcile).orElse(true);
        }
        if (!isSettled) {
            backoff = Collections.min(List.of(backoff.multipliedBy(2), MAX_BACKOFF));
            schedulePass();
        }
    }

    private void schedulePass() {
        Instant due = VirtualTime.now().plus(backoff);
        if (due.isBefore(nextPassAt)) {
            nextPassAt = due;
            VirtualTime.schedule(due, () -> {
                if (nextPassAt.equals(due)) {
                    nextPassAt = Instant.MAX;
                    reconcile();
                }
            });
        }
    }
}
