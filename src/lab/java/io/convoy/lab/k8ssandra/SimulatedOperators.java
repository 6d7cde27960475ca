package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.AdmissionWebhookServer;
import io.convoy.lab.kubernetes.ControlLoop;
import io.convoy.lab.kubernetes.K8ssandraCrds;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.kubernetes.RunningPod;
import io.convoy.lab.management.ManagementApi;
import io.convoy.lab.management.ManagementApiServer;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Simulates k8ssandra-operator, cass-operator and the Management API inside this JVM. */
final class SimulatedOperators implements Operators {

    private final RingAdminSessions ringSessions;
    private final Set<String> podsWithFailingRebuild;

    /** The next rebuild of each pod in {@code podsWithFailingRebuild} fails and removes the pod from the set. */
    SimulatedOperators(Lab lab, Set<String> podsWithFailingRebuild) {
        this.ringSessions = new RingAdminSessions(lab);
        this.podsWithFailingRebuild = podsWithFailingRebuild;
    }

    /** Data planes get the minimal definitions, because the real ones cost seconds, and only the simulation writes there. */
    @Override
    public List<ObjectNode> loadDefinitions(boolean isControlPlane) {
        return isControlPlane ? K8ssandraCrds.loadDefinitions() : K8ssandraCrds.readMinimal();
    }

    @Override
    public void prepare(LabKubernetesCluster cluster) {}

    @Override
    public RunningPod startOperator(
            OperatorKind operator, KubernetesObject pod, LabKubernetesCluster cluster, KubernetesSide side) {
        return operator == OperatorKind.CASS ? startCassOperator(cluster) : startK8ssandraOperator(pod, cluster, side);
    }

    private RunningPod startCassOperator(LabKubernetesCluster cluster) {
        LabKubernetesClient api = cluster.api();
        CassandraDatacenterReconciler datacenters = new CassandraDatacenterReconciler(api, ringSessions);
        CassandraTaskReconciler tasks = new CassandraTaskReconciler(api);
        return new SimulatedPod(
                List.of(cluster.openWebhook(
                        OperatorKind.DATACENTER_WEBHOOK,
                        AdmissionWebhookServer.validateWith(WebhookValidationRules::validateDatacenterChange))),
                List.of(
                        startLoop(cluster, LabResourceKind.CASSANDRA_DATACENTER, datacenters::reconcile),
                        startLoop(cluster, LabResourceKind.CASSANDRA_TASK, tasks::reconcile)));
    }

    private RunningPod startK8ssandraOperator(KubernetesObject pod, LabKubernetesCluster cluster, KubernetesSide side) {
        AdmissionWebhookServer podWebhook = cluster.openWebhook(
                OperatorKind.POD_WEBHOOK, AdmissionWebhookServer.validateWith(request -> Optional.empty()));
        if (!OperatorKind.isControlPlane(pod)) {
            return new SimulatedPod(List.of(podWebhook), List.of());
        }
        ClusterWorkQueue clusters = new ClusterWorkQueue(side, new K8ssandraClusterReconciler(side, ringSessions));
        return new SimulatedPod(
                List.of(
                        podWebhook,
                        cluster.openWebhook(
                                OperatorKind.CLUSTER_WEBHOOK,
                                AdmissionWebhookServer.validateWith(request -> WebhookValidationRules.validateCluster(
                                        request, side.contexts().toList())))),
                List.of(startLoop(cluster, LabResourceKind.K8SSANDRA_CLUSTER, clusters::reconcileIfDue)));
    }

    private static ControlLoop startLoop(
            LabKubernetesCluster cluster, LabResourceKind kind, Consumer<KubernetesObject> reconciler) {
        String name = cluster.context() + "-" + kind.plural();
        return ControlLoop.start(name, () -> cluster.api()
                .listCached(kind)
                .forEach(object -> ControlLoop.attempt(name + " " + object.name(), () -> reconciler.accept(object))));
    }

    @Override
    public ManagementApi startManagementApi(KubernetesObject pod, LabNode node) {
        return ManagementApiServer.start(node.address(), () -> podsWithFailingRebuild.remove(pod.name()));
    }

    @Override
    public void close() {
        ringSessions.close();
    }

    /** The webhooks stay registered when the pod stops, so the requests that they guard then fail. */
    private record SimulatedPod(List<AdmissionWebhookServer> webhooks, List<ControlLoop> loops) implements RunningPod {

        @Override
        public PodState sync() {
            return PodState.READY;
        }

        @Override
        public boolean stop() {
            loops.forEach(ControlLoop::close);
            webhooks.forEach(AdmissionWebhookServer::close);
            return true;
        }
    }
}
