package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * The registration of an admission webhook for every creation and update of one kind. If the webhook does not answer,
 * the request fails.
 *
 * @param labels the labels that an object must have to be sent to the webhook
 */
public record AdmissionWebhook(String name, boolean isMutating, LabResourceKind kind, Map<String, String> labels) {

    public static AdmissionWebhook validating(String name, LabResourceKind kind) {
        return new AdmissionWebhook(name, false, kind, Map.of());
    }

    public static AdmissionWebhook mutating(String name, LabResourceKind kind, Map<String, String> labels) {
        return new AdmissionWebhook(name, true, kind, labels);
    }

    String configurationPath() {
        return (isMutating ? LabResourceKind.MUTATING_WEBHOOK : LabResourceKind.WEBHOOK).clusterScopedPath(name);
    }

    ObjectNode buildConfiguration(String url, String caBundle) {
        ObjectNode configuration = KubernetesObject.parse("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: %1$sWebhookConfiguration
                metadata: {name: %2$s}
                webhooks:
                  - name: %2$s.lab.local
                    failurePolicy: Fail
                    sideEffects: None
                    timeoutSeconds: 30
                    admissionReviewVersions: [v1]
                    clientConfig: {url: "%3$s", caBundle: "%4$s"}
                    rules: [{apiGroups: ["%5$s"], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [%6$s]}]
                """.formatted(
                        isMutating ? "Mutating" : "Validating", name, url, caBundle, kind.apiGroup(), kind.plural()));
        labels.forEach(configuration.withObject("/webhooks/0/objectSelector/matchLabels")::put);
        return configuration;
    }
}
