package io.convoy.lab.k8ssandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.lab.kubernetes.KubernetesLab;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.kubernetes.TestKubernetes;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the lab's operators do with a real API server and two real nodes. */
@Timeout(900)
class LabOperatorsIT {

    private static final String NAMESPACE = "k8ssandra-operator";
    private static final String PATH = LabResourceKind.K8SSANDRA_CLUSTER.objectPath(NAMESPACE, "shop");
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final String CLUSTER = """
            apiVersion: k8ssandra.io/v1alpha1
            kind: K8ssandraCluster
            metadata: {name: shop, namespace: k8ssandra-operator}
            spec:
              cassandra:
                clusterName: shop
                serverVersion: 5.0.9
                config: {cassandraYaml: {num_tokens: 4}}
                storageConfig:
                  cassandraDataVolumeClaimSpec:
                    storageClassName: standard
                    accessModes: [ReadWriteOnce]
                    resources: {requests: {storage: 5Gi}}
                datacenters: [%s]
            """;

    private static KubernetesLab kubernetes;
    private static LabOperators operators;

    @BeforeAll
    static void start() {
        kubernetes = TestKubernetes.lab();
        operators = LabOperators.start(kubernetes, TestLab.lab());
    }

    @AfterAll
    static void end() {
        // Whoever starts the operators next clears it away.
        kubernetes.oldCluster().api().delete(PATH);
        operators.close();
        TestLab.lab().directory().nodes().stream()
                .filter(node -> node.description().cluster().equals("shop"))
                .forEach(LabNode::retire);
    }

    @Test
    void aClusterOfTwoNodesBecomesReady() throws IOException {
        apply(kubernetes.oldCluster(), "{metadata: {name: dc1}, size: 2}");

        KubernetesObject cluster = await(kubernetes.oldCluster(), found -> found.hasCondition("CassandraInitialized"));

        assertThat(cluster.status().findValuesAsText("ip")).hasSize(2).doesNotHaveDuplicates();
        assertThat(cluster.status().path("error").asText()).isEqualTo("None");
    }

    private static void apply(LabKubernetesCluster cluster, String datacenters) throws IOException {
        JsonNode resource = new YAMLMapper().readTree(CLUSTER.formatted(datacenters));
        cluster.api().apply(PATH, "convoy", resource);
    }

    private static KubernetesObject await(LabKubernetesCluster cluster, Predicate<KubernetesObject> state) {
        return Awaitility.await()
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> new KubernetesObject(cluster.api().get(PATH).orElseThrow()), state);
    }
}
