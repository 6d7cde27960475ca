package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.engine.k8ssandra.model.ResourceKind.CASSANDRA_DATACENTER;
import static io.convoy.engine.k8ssandra.model.ResourceKind.CASSANDRA_TASK;

import io.convoy.engine.cassandra.simulation.HostedRing;
import io.convoy.engine.k8ssandra.model.InstalledOperator;
import io.convoy.engine.k8ssandra.model.Rack;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A control plane or data plane: its API server, its operators' Deployments, and Kubernetes' own controllers. */
final class KubernetesCluster {
    final ApiServer api;
    final OperatorDeployment k8ssandraOperator;
    final OperatorDeployment cassOperator;
    final List<StatefulPod> pods = new ArrayList<>();

    /** Whether cass-operator's webhooks are installed with their {@code failurePolicy: Fail}. */
    boolean requiresDatacenterWebhook = true;

    /** How long a policy or a quota refuses new pods. */
    final Outage admission = new Outage();

    private final HostedRing ring;

    KubernetesCluster(ApiServer api, HostedRing ring, boolean isControlPlane) {
        this.api = api;
        this.ring = ring;
        this.k8ssandraOperator = new OperatorDeployment(api, InstalledOperator.K8SSANDRA_OPERATOR, isControlPlane);
        this.cassOperator = new OperatorDeployment(api, InstalledOperator.CASS_OPERATOR, true);
        for (String rack : List.of("r1", "r2", "r3")) {
            api.apply(
                    ResourceKind.NODE,
                    "worker-" + rack,
                    Map.of("metadata", Map.of("labels", Map.of(Rack.ZONE_LABEL, "zone-" + rack))));
        }
    }

    /** Returns whether the API server, and the webhooks for this kind, are up. A deletion needs no webhook. */
    boolean canChange(ResourceKind kind) {
        return api.outage.isOver()
                && switch (kind) {
                    case K8SSANDRA_CLUSTER -> k8ssandraOperator.isRunning();
                    case CASSANDRA_DATACENTER -> cassOperator.isRunning() || !requiresDatacenterWebhook;
                    default -> true;
                };
    }

    List<StatefulPod> listPods(String datacenter) {
        return pods.stream().filter(pod -> pod.datacenter.equals(datacenter)).toList();
    }

    StatefulPod addPod(String datacenter, String rack) {
        StatefulPod pod = new StatefulPod(api, datacenter, rack, (int) listPods(datacenter).stream()
                .filter(other -> other.rack.equals(rack))
                .count());
        pods.add(pod);
        return pod;
    }

    /** Rolls out the Deployments, and creates and deletes pods. A new pod needs k8ssandra-operator's webhook. */
    void runControllers() {
        k8ssandraOperator.rollOut();
        cassOperator.rollOut();
        for (StatefulPod pod : pods) {
            pod.isWanted &= api.find(CASSANDRA_DATACENTER, pod.datacenter).isPresent();
            pod.releaseDeletedClaim();
            if (!pod.isWanted && pod.address.isPresent()) {
                pod.delete();
            } else if (pod.isWanted
                    && pod.address.isEmpty()
                    && pod.scheduling.isOver()
                    && k8ssandraOperator.isRunning()) {
                createOrRefuse(pod);
            }
        }
        api.list(CASSANDRA_TASK).stream()
                .filter(task -> api.find(CASSANDRA_DATACENTER, RebuildTasks.datacenterOf(task))
                        .isEmpty())
                .forEach(task -> api.delete(CASSANDRA_TASK, task.name()));
    }

    private void createOrRefuse(StatefulPod pod) {
        if (admission.isOver()) {
            pod.create(ring.allocateAddress());
        } else {
            api.apply(
                    ResourceKind.EVENT,
                    pod.name,
                    Map.of(
                            "type",
                            "Warning",
                            "reason",
                            "FailedCreate",
                            "message",
                            "exceeded quota",
                            "involvedObject",
                            Map.of("kind", "StatefulSet", "name", pod.name.substring(0, pod.name.lastIndexOf('-')))));
        }
    }
}
