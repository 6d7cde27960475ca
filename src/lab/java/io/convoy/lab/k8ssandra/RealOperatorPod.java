package io.convoy.lab.k8ssandra;

import io.convoy.lab.files.LabFiles;
import io.convoy.lab.kubernetes.AdmissionWebhook;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.kubernetes.PodSandbox;
import io.convoy.lab.kubernetes.RunningPod;
import io.convoy.lab.management.ManagementApi;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A pod that runs an operator's real binary in a sandbox, with its webhooks. A binary that exits is restarted. */
final class RealOperatorPod implements RunningPod {

    private static final int WEBHOOK_PORT = 9443;

    private final OperatorKind operator;
    private final LabKubernetesCluster cluster;
    private final Supplier<PodSandbox> launcher;
    private PodSandbox sandbox;
    private boolean areWebhooksRegistered;

    RealOperatorPod(
            Path binary,
            OperatorKind operator,
            KubernetesObject pod,
            LabKubernetesCluster cluster,
            KubernetesSide side) {
        this.operator = operator;
        this.cluster = cluster;
        List<Integer> outboundPorts = Stream.concat(
                        Stream.of(ManagementApi.PORT, ReaperStub.PORT),
                        side.clusters().map(other -> other.endpoint().port()))
                .distinct()
                .toList();
        PodSandbox.Network network = new PodSandbox.Network(cluster.endpoint().host(), WEBHOOK_PORT, outboundPorts);
        List<String> command = prepareCommand(binary, operator, pod, cluster);
        Path log = cluster.directory().resolve(operator.program() + ".log");
        this.launcher = () -> PodSandbox.start(log, pod.namespace(), network, command);
        this.sandbox = launcher.get();
    }

    private static List<String> prepareCommand(
            Path binary, OperatorKind operator, KubernetesObject pod, LabKubernetesCluster cluster) {
        Path home = cluster.directory().resolve(pod.name());
        // k8ssandra-operator reads its certificate from this fixed path below TMPDIR.
        Path certificates = home.resolve("k8s-webhook-server").resolve("serving-certs");
        cluster.copyCertificateTo(certificates);
        LabFiles.writeAtomically(home.resolve("kubeconfig"), cluster.formatAdministratorKubeconfig(cluster.context()));
        List<String> command = new ArrayList<>(List.of(
                "env",
                "-i",
                "TMPDIR=" + home,
                "KUBECONFIG=" + home.resolve("kubeconfig"),
                "WATCH_NAMESPACE=",
                OperatorKind.CONTROL_PLANE_VARIABLE + "=" + OperatorKind.isControlPlane(pod),
                "HTTP_PROXY=http://" + cluster.endpoint().host() + ":" + ReaperStub.PORT,
                // The default is 15 s.
                "REQUEUE_DEFAULT_DELAY=3s",
                binary.toString(),
                "--metrics-bind-address=0",
                "--health-probe-bind-address=0",
                "--zap-log-level=info"));
        if (operator == OperatorKind.CASS) {
            command.add("--webhook-cert-path=" + certificates);
        }
        return command;
    }

    /** Returns the operator's webhooks with their paths. */
    private Map<AdmissionWebhook, String> listWebhooks() {
        return switch (operator) {
            case K8SSANDRA ->
                Map.of(
                        OperatorKind.POD_WEBHOOK,
                        "/mutate-v1-pod-secrets-inject",
                        OperatorKind.CLUSTER_WEBHOOK,
                        "/validate-k8ssandra-io-v1alpha1-k8ssandracluster",
                        AdmissionWebhook.validating(
                                "k8ssandra-operator-schedules",
                                new LabResourceKind("apis/medusa.k8ssandra.io/v1alpha1", "medusabackupschedules")),
                        "/validate-medusa-k8ssandra-io-v1alpha1-medusabackupschedule");
            case CASS ->
                Map.of(
                        OperatorKind.DATACENTER_WEBHOOK,
                        "/validate-cassandra-datastax-com-v1beta1-cassandradatacenter",
                        AdmissionWebhook.mutating(
                                "cass-operator-defaults", LabResourceKind.CASSANDRA_DATACENTER, Map.of()),
                        "/mutate-cassandra-datastax-com-v1beta1-cassandradatacenter");
        };
    }

    @Override
    public PodState sync() {
        if (!sandbox.isAlive()) {
            sandbox.close();
            sandbox = launcher.get();
            areWebhooksRegistered = false;
        }
        if (!areWebhooksRegistered && sandbox.isServing()) {
            listWebhooks().forEach((webhook, path) -> cluster.registerWebhook(webhook, sandbox.publishedPort(), path));
            areWebhooksRegistered = true;
        }
        return areWebhooksRegistered ? PodState.READY : PodState.RUNNING;
    }

    @Override
    public boolean stop() {
        sandbox.close();
        return true;
    }
}
