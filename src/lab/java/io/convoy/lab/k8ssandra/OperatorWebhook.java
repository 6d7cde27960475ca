package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.kubernetes.ValidatingWebhookServer;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Validates changes to an operator's resources while that operator runs. The webhook stays registered when the operator
 * stops, so all changes are then rejected.
 */
final class OperatorWebhook implements AutoCloseable {

    private final LabKubernetesCluster cluster;
    private final String name;
    private final LabResourceKind kind;
    private final Function<JsonNode, Optional<String>> validator;
    private @Nullable ValidatingWebhookServer webhook;

    private OperatorWebhook(
            LabKubernetesCluster cluster,
            String name,
            LabResourceKind kind,
            Function<JsonNode, Optional<String>> validator) {
        this.cluster = cluster;
        this.name = name;
        this.kind = kind;
        this.validator = validator;
    }

    static OperatorWebhook of(SimulatedOperator operator, LabKubernetesCluster cluster) {
        return switch (operator) {
            case K8SSANDRA ->
                new OperatorWebhook(
                        cluster,
                        "k8ssandra-operator-validating-webhook-configuration",
                        LabResourceKind.K8SSANDRA_CLUSTER,
                        WebhookValidationRules::validateClusterChange);
            case CASS ->
                new OperatorWebhook(
                        cluster,
                        "cass-operator-validating-webhook-configuration",
                        LabResourceKind.CASSANDRA_DATACENTER,
                        WebhookValidationRules::validateDatacenterChange);
        };
    }

    void setRunning(boolean running) {
        if (running && webhook == null) {
            webhook = cluster.openWebhook(name, kind, validator);
        } else if (!running) {
            close();
        }
    }

    @Override
    public void close() {
        if (webhook != null) {
            webhook.close();
            webhook = null;
        }
    }
}
