package io.convoy.lab.k8ssandra;

import io.convoy.lab.kubernetes.AdmissionWebhook;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The two K8ssandra operators, in the versions whose behaviour the lab simulates. */
enum OperatorKind {
    K8SSANDRA("k8ssandra-operator", "1.32.5", "k8ssandra-operator"),
    CASS("cass-operator", "1.30.3", "k8ssandra-operator-cass-operator");

    /** The namespace in which both operators are installed, and the name of their Helm release. */
    static final String NAMESPACE = "k8ssandra-operator";

    static final String CONTROL_PLANE_VARIABLE = "K8SSANDRA_CONTROL_PLANE";

    static final AdmissionWebhook CLUSTER_WEBHOOK =
            AdmissionWebhook.validating("k8ssandra-operator-clusters", LabResourceKind.K8SSANDRA_CLUSTER);
    static final AdmissionWebhook DATACENTER_WEBHOOK =
            AdmissionWebhook.validating("cass-operator-datacenters", LabResourceKind.CASSANDRA_DATACENTER);

    /** While k8ssandra-operator is down, this webhook keeps Cassandra pods from being created or labelled. */
    static final AdmissionWebhook POD_WEBHOOK = AdmissionWebhook.mutating(
            "k8ssandra-operator-pods", LabResourceKind.POD, Map.of(K8ssandraNames.CREATED_BY_LABEL, "cass-operator"));

    private final String program;
    private final String version;
    private final String deployment;

    OperatorKind(String program, String version, String deployment) {
        this.program = program;
        this.version = version;
        this.deployment = deployment;
    }

    /** Returns the operator that a pod runs. The image decides, because Reaper and Stargate carry the operator's label. */
    static Optional<OperatorKind> findInPod(KubernetesObject pod) {
        return Stream.of(values())
                .filter(operator -> operator.image()
                        .equals(pod.spec().at("/containers/0/image").asText()))
                .findFirst();
    }

    static boolean isControlPlane(KubernetesObject pod) {
        return pod.environmentVariable(CONTROL_PLANE_VARIABLE)
                .filter("true"::equals)
                .isPresent();
    }

    String program() {
        return program;
    }

    String deployment() {
        return deployment;
    }

    String image() {
        return "docker.io/k8ssandra/" + program + ":v" + version;
    }
}
