package io.convoy.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests behaviour of a real API server that a fake would not reproduce. */
@Timeout(300)
@Tag("kubernetes")
@Tag("release")
class KubernetesLabIT {

    private static final String NAMESPACE = "default";
    private static final String TASKS = LabResourceKind.CASSANDRA_TASK.namespacePath(NAMESPACE);

    private final LabKubernetesCluster cluster = TestKubernetes.lab().newCluster();
    private final LabKubernetesClient api = cluster.api();

    @Test
    void aResourceThatViolatesItsDefinitionIsRefused() throws IOException {
        ObjectNode resource = (ObjectNode) new YAMLMapper().readTree("""
                apiVersion: k8ssandra.io/v1alpha1
                kind: K8ssandraCluster
                metadata: {name: wrong}
                spec: {cassandra: {datacenters: [{metadata: {name: dc1}, size: two}]}}
                """);

        assertThatExceptionOfType(KubernetesClientException.class)
                .isThrownBy(() -> api.create(LabResourceKind.K8SSANDRA_CLUSTER.namespacePath(NAMESPACE), resource))
                .withMessageContaining("spec.cassandra.datacenters[0].size in body must be of type integer")
                .satisfies(refusal -> assertThat(refusal.getCode()).isEqualTo(422));
    }

    @Test
    void aTokenIsAcceptedUntilItExpires() {
        api.createIfAbsent(LabResourceKind.SERVICE_ACCOUNT.namespacePath(NAMESPACE), named("visitor"));

        assertThat(refusal(Duration.ofMinutes(5)))
                .as("known, and without any role")
                .isEqualTo(403);
        assertThat(refusal(Duration.ofMinutes(-2))).as("expired").isEqualTo(401);
    }

    private int refusal(Duration life) {
        LabKubernetesClient visitor = api.withToken(cluster.issueToken(NAMESPACE, "visitor", life));
        return catchThrowableOfType(
                        KubernetesClientException.class,
                        () -> visitor.list(LabResourceKind.POD.namespacePath(NAMESPACE)))
                .getCode();
    }

    @Test
    void aRestartedServerKeepsItsObjectsButNoWatches() {
        api.createIfAbsent(LabResourceKind.SECRET.namespacePath(NAMESPACE), named("kept"));

        cluster.stop();
        cluster.start();

        assertThat(api.get(LabResourceKind.SECRET.objectPath(NAMESPACE, "kept")))
                .isPresent();
        assertThat(api.get(LabResourceKind.SECRET.namespacePath(NAMESPACE)
                                + "?watch=true&resourceVersion=1&timeoutSeconds=5")
                        .orElseThrow()
                        .at("/object/code")
                        .asInt())
                .isEqualTo(410);
    }

    @Test
    void withoutItsWebhookAResourceCannotBeChanged() {
        AdmissionWebhookServer webhook = cluster.openWebhook(
                "judge",
                LabResourceKind.CASSANDRA_TASK,
                request -> request.at("/object/metadata/name").asText().equals("bad")
                        ? Optional.of("not this one")
                        : Optional.empty());
        try {
            api.create(TASKS, task("good"));
            assertThatExceptionOfType(KubernetesClientException.class)
                    .isThrownBy(() -> api.create(TASKS, task("bad")))
                    .withMessageContaining("not this one");

            webhook.close();
            assertThatExceptionOfType(KubernetesClientException.class)
                    .isThrownBy(() -> api.create(TASKS, task("late")))
                    .withMessageContaining("failed calling webhook");
        } finally {
            api.delete(LabResourceKind.WEBHOOK.clusterScopedPath("judge"));
        }
    }

    private static ObjectNode task(String name) {
        ObjectNode task = named(name);
        task.put("apiVersion", "control.k8ssandra.io/v1alpha1").put("kind", "CassandraTask");
        task.putObject("spec").putObject("datacenter").put("name", "none");
        return task;
    }

    private static ObjectNode named(String name) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.putObject("metadata").put("name", name);
        return object;
    }
}
