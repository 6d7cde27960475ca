package io.convoy.engine.k8ssandra.aftercare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.common.base.Json;
import io.convoy.engine.k8ssandra.model.MergePatch;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.migration.aftercare.CheckResult;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandoverCheckTest {

    private static final String CLUSTER = """
            metadata:
              name: orders
              namespace: orders
              uid: a
              labels: {version: "5.0"}
              annotations: {convoy.io/reconcile-requested-by: run, k8ssandra.io/initial-system-replication: old}
              managedFields: [{manager: helm, operation: %s, fieldsV1: {"f:spec": {"f:cassandra": {"f:datacenters": {}}}}}]
            spec: {%s: "on"}
            status: {error: None}
            """;

    @Test
    void theExportHasTheSpecAndTheOwnersMetadataOnly() {
        CheckResult result = HandoverCheck.export(parse(CLUSTER.formatted("Update", "key")));

        assertThat(result).isInstanceOf(CheckResult.Open.class);
        assertThat(parse(String.join("\n", result.evidence()))).isEqualTo(parse("""
                apiVersion: k8ssandra.io/v1alpha1
                kind: K8ssandraCluster
                metadata: {name: orders, namespace: orders, labels: {version: "5.0"}}
                spec: {key: "on"}
                """));
    }

    @Test
    void theItemIsDoneWhenAnotherToolAppliesTheResource() {
        assertThat(HandoverCheck.export(parse(CLUSTER.formatted("Apply", "key"))))
                .isInstanceOf(CheckResult.Done.class);
    }

    @Test
    void aResourceWithAPasswordIsNotExported() {
        assertThat(HandoverCheck.export(parse(CLUSTER.formatted("Update", "password")))
                        .evidence())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "additionalOptions: [-Djavax.net.ssl.keyStorePassword=hunter2]",
                "env: [{name: AWS_SECRET_ACCESS_KEY, value: hunter2}]",
                "sinks: [{config: 'default_api_key = \"hunter2\"'}]",
                "url: 'https://metrics:hunter2@127.0.0.1/write'"
            })
    void aSecretInsideATextIsNotExported(String field) {
        assertThat(HandoverCheck.export(parse(CLUSTER.formatted("Update", field + ", key")))
                        .toString())
                .contains("secrets in plain text")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "additionalOptions: [-Djmxremote.password.file=/etc/jmx, -Dcassandra.initial_token=1]",
                "env: [{name: API_KEY, valueFrom: {secretKeyRef: {name: metrics, key: password}}}]",
                "sinks: [{config: 'password = \"${PASSWORD}\"'}]",
                "authenticator: PasswordAuthenticator, url: 'https://127.0.0.1:9090/write'"
            })
    void aReferenceToASecretIsExported(String field) {
        assertThat(HandoverCheck.export(parse(CLUSTER.formatted("Update", field + ", key")))
                        .evidence())
                .isNotEmpty();
    }

    private static Resource parse(String yaml) {
        return new Resource(
                MergePatch.apply(Json.read(new YAMLMapper(), yaml, Map.class, "the test's YAML"), Map.of()));
    }
}
