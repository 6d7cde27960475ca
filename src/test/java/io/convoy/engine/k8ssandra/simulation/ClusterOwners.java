package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.engine.k8ssandra.model.ResourceKind.CASSANDRA_DATACENTER;
import static io.convoy.engine.k8ssandra.model.ResourceKind.K8SSANDRA_CLUSTER;

import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.KubernetesStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Fault;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the owners and their GitOps tool do to the resources without asking Convoy, as far as the webhooks allow it. */
final class ClusterOwners {
    static final Set<String> FAULTS =
            Set.of("reapply-operators", "reapply-cluster", "edit-cluster", "unprotect-volumes");

    private final Site oldSite;
    private final Site newSite;
    private final Map<String, Object> oldManifest;
    private final Map<String, Object> newManifest;
    private int heapGigabytes = 8;

    /** Whether they have changed the old or the new K8ssandraCluster when no step was left that could notice. */
    boolean hasActedTooLate;

    /** The repository has the old cluster as it was, and the new one as the plan shows it. */
    ClusterOwners(Site oldSite, Site newSite, ChangePlan plan) {
        this.oldSite = oldSite;
        this.newSite = newSite;
        this.oldManifest = Map.of(
                "spec",
                oldSite.findCluster()
                        .map(cluster -> cluster.resource().childAt("spec").tree())
                        .orElse(Map.of()));
        this.newManifest = plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(KubernetesStep.ApplyCluster.class::isInstance)
                .map(step -> ((KubernetesStep.ApplyCluster) step).manifest())
                .findFirst()
                .orElseThrow();
    }

    List<Fault> listFaults(SimulatedConvoy convoy) {
        return List.of(
                Fault.of("reapply-operators", chosen -> reapplyOperators()),
                Fault.of(
                        "reapply-cluster",
                        onCluster(site -> reapplyCluster(site, convoy.position())),
                        KubernetesFaults.SIDE),
                Fault.of("edit-cluster", onCluster(this::raiseHeap), KubernetesFaults.SIDE),
                Fault.of(
                        "unprotect-volumes",
                        chosen -> oldSite.planes.forEach(plane -> annotateDatacenters(plane, null))));
    }

    /** Does what a message asks of the owners. */
    boolean followRemedy(String message) {
        if (message.contains("kubectl delete k8ssandracluster")
                && oldSite.planes.stream().allMatch(plane -> plane.canChange(CASSANDRA_DATACENTER))) {
            if (message.contains("delete-pvc=false")) {
                oldSite.planes.forEach(plane -> annotateDatacenters(plane, "false"));
            }
            oldSite.record("the owner deletes the cluster");
            oldSite.controlPlane.api.delete(K8SSANDRA_CLUSTER, Manifests.CLUSTER);
            return true;
        }
        if (message.contains("failurePolicy: Ignore")) {
            oldSite.record("the owner lets changes pass cass-operator's webhooks");
            oldSite.planes.forEach(plane -> plane.requiresDatacenterWebhook = false);
            return true;
        }
        if (message.contains("/api/v0/lifecycle/start")) {
            oldSite.record("the owner starts the stopped nodes through their Management API");
            oldSite.listPods().forEach(StatefulPod::restartCassandra);
            if (message.contains("lost its volume with 'nodetool removenode'")) {
                removeLostNodes();
            }
            return true;
        }
        if (message.contains("resume it yourself")) {
            oldSite.record("the owner resumes the operators");
            reapplyOperators();
            return true;
        }
        return false;
    }

    private void removeLostNodes() {
        oldSite.planes.stream()
                .flatMap(plane -> plane.pods.stream())
                .flatMap(pod -> pod.node.stream())
                .filter(node -> node.isLost() && node.isMember())
                .forEach(node -> {
                    oldSite.record("the owner removes " + node.address() + " from the ring");
                    node.remove();
                });
    }

    private Consumer<Chosen> onCluster(Consumer<Site> change) {
        return chosen -> {
            Site site = chosen.is(KubernetesFaults.SIDE, "old") ? oldSite : newSite;
            if (site.controlPlane.canChange(K8SSANDRA_CLUSTER)) {
                change.accept(site);
            }
        };
    }

    /** The operators get one pass before Convoy can pause them again. */
    private void reapplyOperators() {
        for (KubernetesCluster plane : oldSite.planes) {
            if (plane.api.outage.isOver()) {
                plane.k8ssandraOperator.reinstall();
                plane.cassOperator.reinstall();
            }
        }
        oldSite.reconcile();
    }

    /** The old cluster is created again if it is gone. The new one enters the repository only while it exists. */
    private void reapplyCluster(Site site, Position position) {
        if (site.equals(oldSite)) {
            hasActedTooLate |= site.findCluster().isEmpty()
                    && position.completedSteps(KubernetesStep.ClearCluster.class)
                            .findAny()
                            .isPresent();
            site.controlPlane.api.apply(K8SSANDRA_CLUSTER, Manifests.CLUSTER, oldManifest);
        } else {
            hasActedTooLate |= position.completedSteps(KubernetesStep.AwaitCluster.class)
                    .findAny()
                    .isPresent();
            site.controlPlane.api.patch(K8SSANDRA_CLUSTER, Manifests.CLUSTER, newManifest);
        }
    }

    /** The operators respond with a rolling restart, in which every pod gets a new address. */
    private void raiseHeap(Site site) {
        site.controlPlane.api.set(
                K8SSANDRA_CLUSTER,
                Manifests.CLUSTER,
                ++heapGigabytes + "Gi",
                "spec",
                "cassandra",
                "config",
                "jvmOptions",
                "heapSize");
    }

    /** Leaves out a datacenter that is being deleted: without its annotation, the owner alone would delete its volumes. */
    private static void annotateDatacenters(KubernetesCluster plane, @Nullable String deletesVolumes) {
        plane.api.list(CASSANDRA_DATACENTER).stream()
                .filter(datacenter -> plane.canChange(CASSANDRA_DATACENTER) && !datacenter.isBeingDeleted())
                .forEach(datacenter -> plane.api.annotate(
                        CASSANDRA_DATACENTER,
                        datacenter.name(),
                        CassandraDatacenter.DELETE_VOLUMES_ANNOTATION,
                        deletesVolumes));
    }
}
