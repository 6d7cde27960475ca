package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.lab.kubernetes.KubernetesCluster;
import io.convoy.lab.kubernetes.ResourceKind;
import io.convoy.lab.kubernetes.Webhook;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Validates changes to an operator's resources while that operator runs. The webhook stays registered when the operator
 * stops, so all changes are then rejected.
 */
final class OperatorWebhook implements AutoCloseable {

    private final KubernetesCluster cluster;
    private final String name;
    private final ResourceKind kind;
    private final Function<JsonNode, Optional<String>> objection;
    private @Nullable Webhook open;

    private OperatorWebhook(
            KubernetesCluster cluster, String name, ResourceKind kind, Function<JsonNode, Optional<String>> objection) {
        this.cluster = cluster;
        this.name = name;
        this.kind = kind;
        this.objection = objection;
    }

    static OperatorWebhook of(Operator operator, KubernetesCluster cluster) {
        return switch (operator) {
            case K8SSANDRA ->
                new OperatorWebhook(
                        cluster,
                        "k8ssandra-operator-validating-webhook-configuration",
                        ResourceKind.K8SSANDRA_CLUSTER,
                        AdmissionRules::objectionToCluster);
            case CASS ->
                new OperatorWebhook(
                        cluster,
                        "cass-operator-validating-webhook-configuration",
                        ResourceKind.CASSANDRA_DATACENTER,
                        AdmissionRules::objectionToDatacenter);
        };
    }

    void keep(boolean running) {
        if (running && open == null) {
            open = cluster.openWebhook(name, kind, objection);
        } else if (!running) {
            close();
        }
    }

    @Override
    public void close() {
        if (open != null) {
            open.close();
            open = null;
        }
    }
}
