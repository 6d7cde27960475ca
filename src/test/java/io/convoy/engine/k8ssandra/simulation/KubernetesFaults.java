package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.simulation.search.Fault.DURATION;

import io.convoy.engine.cassandra.simulation.HostedNode;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What can happen to the pods, volumes, operators and API servers of both sides. */
record KubernetesFaults(Site oldSite, Site newSite, SimulatedConvoy convoy) {
    static final String REFUSE_PODS = "refuse-pods";
    static final String CLOSE_STORAGE_PORT = "close-storage-port";
    static final Choice SIDE = Choice.of("side", "old", "new");

    private static final Choice NODE = Choice.of("node", 1, 2, 3, 4, 5, 6);
    private static final Choice PLANE = Choice.of("plane", 0, 1, 2);
    private static final Choice OPERATOR = Choice.of("operator", "k8ssandra", "cass");
    private static final Duration RETRY_DELAY = Duration.ofMinutes(10);

    /** A lost volume is called {@code replace-node}, because to the ring it is that fault, with the same known failures. */
    List<Fault> list() {
        return List.of(
                Fault.of(
                        "evict-pod",
                        chosen -> findPod(chosen).ifPresent(pod -> evict(pod, chosen)),
                        SIDE,
                        NODE,
                        DURATION),
                Fault.of(
                        "replace-node",
                        chosen -> findPod(chosen).ifPresent(pod -> loseVolume(pod, chosen)),
                        SIDE,
                        NODE,
                        DURATION),
                Fault.of(
                        "operator-down",
                        chosen -> selectOperator(chosen).outage.extendBy(chosen.duration(DURATION)),
                        SIDE,
                        PLANE,
                        OPERATOR,
                        DURATION),
                Fault.of(
                        "api-server-down",
                        chosen -> selectPlane(chosen).api.outage.extendBy(chosen.duration(DURATION)),
                        SIDE,
                        PLANE,
                        DURATION));
    }

    /** Lists what can be wrong with a new site when its first pods start. */
    List<Fault> listAtStart() {
        return List.of(
                Fault.of(
                        REFUSE_PODS,
                        chosen -> newSite.planes.forEach(plane -> plane.admission.extendBy(chosen.duration(DURATION))),
                        DURATION),
                Fault.of(
                        CLOSE_STORAGE_PORT,
                        chosen -> newSite.storagePort.extendBy(chosen.duration(DURATION)),
                        DURATION));
    }

    /** Lets the kubelets and controllers notice a fault and its end. */
    Fault watch(Fault fault) {
        return new Fault(
                fault.name(),
                fault.parameters(),
                fault.action().andThen(chosen -> {
                    for (Site site : List.of(oldSite, newSite)) {
                        site.listPods()
                                .filter(pod ->
                                        pod.node.filter(HostedNode::hasCrashed).isPresent())
                                .forEach(StatefulPod::stopCassandra);
                        site.wakeUp();
                        VirtualTime.after(chosen.duration(DURATION), site::wakeUp);
                    }
                }),
                fault.laterSteps());
    }

    private static void evict(StatefulPod pod, Chosen chosen) {
        pod.scheduling.extendBy(chosen.duration(DURATION));
        pod.delete();
    }

    /** Three replicas promise nothing if a datacenter lacks two. */
    private void loseVolume(StatefulPod pod, Chosen chosen) {
        Site site = selectSite(chosen);
        List<HostedNode> members = site.ring.listMembers(pod.datacenter);
        pod.node
                .filter(node -> node.isMember()
                        && members.size() >= 3
                        && members.stream().noneMatch(HostedNode::isLost))
                .ifPresent(node -> {
                    node.loseVolume();
                    pod.delete();
                    VirtualTime.after(chosen.duration(DURATION), () -> replace(site, pod, node));
                });
    }

    /** The owner has cass-operator replace the node, and repairs it unless a rebuild runs, as the manual says. */
    private void replace(Site site, StatefulPod pod, HostedNode lost) {
        if (!lost.isMember() || !pod.isWanted) {
            return;
        }
        if (pod.address.isEmpty()
                || site.ring.listMembers(pod.datacenter).stream().anyMatch(node -> !node.isUp() && !node.isLost())
                || site.planes.stream()
                        .anyMatch(plane -> plane.pods.contains(pod) && !plane.cassOperator.isRunning())) {
            VirtualTime.after(RETRY_DELAY, () -> replace(site, pod, lost));
            return;
        }
        site.record("the owner replaces " + lost.address() + " with " + pod.address.get());
        HostedNode successor = lost.replace(pod.address.get());
        pod.node = Optional.of(successor);
        if (convoy.position()
                .currentSteps(CassandraStep.RebuildDatacenter.class)
                .findAny()
                .isEmpty()) {
            successor.repairLocally();
        }
        site.wakeUp();
        convoy.wakeUp();
    }

    private Optional<StatefulPod> findPod(Chosen chosen) {
        List<StatefulPod> pods = selectSite(chosen)
                .listPods()
                .filter(pod -> pod.address.isPresent())
                .toList();
        return pods.isEmpty() ? Optional.empty() : Optional.of(pods.get((chosen.number(NODE) - 1) % pods.size()));
    }

    private OperatorDeployment selectOperator(Chosen chosen) {
        return chosen.is(OPERATOR, "cass") ? selectPlane(chosen).cassOperator : selectPlane(chosen).k8ssandraOperator;
    }

    private KubernetesCluster selectPlane(Chosen chosen) {
        List<KubernetesCluster> planes = selectSite(chosen).planes;
        return planes.get(chosen.number(PLANE) % planes.size());
    }

    private Site selectSite(Chosen chosen) {
        return chosen.is(SIDE, "old") ? oldSite : newSite;
    }
}
