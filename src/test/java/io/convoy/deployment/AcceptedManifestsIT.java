package io.convoy.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.kubernetes.TestKubernetes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a real API server accepts the objects of the chart and {@code k8s/rbac}, and knows all their fields. */
@Tag("kubernetes")
class AcceptedManifestsIT {

    private static final LabKubernetesClient API =
            TestKubernetes.lab().newCluster().api();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String RELEASE = "convoy";
    private static final String DRY_RUN = "?dryRun=All&fieldValidation=Strict";

    @BeforeAll
    static void createNamespaces() {
        for (String name : List.of(RELEASE, "orders", "k8ssandra-operator")) {
            API.createIfAbsent(
                    LabResourceKind.NAMESPACE.collectionPath(),
                    JSON.valueToTree(Map.of("metadata", Map.of("name", name))));
        }
    }

    @ParameterizedTest
    @MethodSource("io.convoy.deployment.ChartTest#combinations")
    void theApiServerAcceptsTheChart(Map<String, ?> values) {
        List<String> unknown = HelmChart.renderManifests(values).stream()
                .filter(manifest -> !isAccepted(manifest))
                .map(manifest -> manifest.textAt("apiVersion"))
                .distinct()
                .toList();

        assertThat(unknown).as("what only the Prometheus operator knows").isSubsetOf("monitoring.coreos.com/v1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"old", "old-data-plane", "new", "new-data-plane"})
    void theApiServerAcceptsTheRolesOfBothSides(String side) throws IOException {
        assertThat(Manifest.parseAll(Files.readString(Path.of("k8s", "rbac", side + ".yaml"))))
                .isNotEmpty()
                .allMatch(AcceptedManifestsIT::isAccepted);
    }

    @Test
    void theApiServerAcceptsTheChartWithPodAdditions() {
        assertThat(HelmChart.renderManifests(ChartTest.POD_VALUES, HelmChart.EKS_VALUES))
                .isNotEmpty()
                .allMatch(AcceptedManifestsIT::isAccepted);
    }

    @Test
    void aMisspeltFieldIsRejected() {
        Manifest wrong = Manifest.parseAll("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: wrong}
                dato: {}
                """).get(0);

        assertThat(catchThrowable(() -> isAccepted(wrong))).hasMessageContaining("unknown field \"dato\"");
    }

    /** Returns false if the server has no such kind, and fails if it has the kind but refuses the object. */
    private static boolean isAccepted(Manifest manifest) {
        String version = manifest.textAt("apiVersion");
        String group = (version.contains("/") ? "apis/" : "api/") + version;
        Optional<String> path = API.get(group).stream()
                .flatMap(served -> StreamSupport.stream(served.path("resources").spliterator(), false))
                .filter(resource -> resource.path("kind").asText().equals(manifest.kind()))
                .filter(resource -> !resource.path("name").asText().contains("/"))
                .map(resource -> {
                    LabResourceKind kind =
                            new LabResourceKind(group, resource.path("name").asText());
                    return resource.path("namespaced").asBoolean()
                            ? kind.namespacePath(namespace(manifest))
                            : kind.collectionPath();
                })
                .findFirst();
        path.ifPresent(there -> API.create(there + DRY_RUN, JSON.<ObjectNode>valueToTree(manifest.tree())));
        return path.isPresent();
    }

    private static String namespace(Manifest manifest) {
        return Stream.of(manifest.tree().get("metadata"))
                .map(metadata -> ((Map<?, ?>) metadata).get("namespace"))
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .findFirst()
                .orElse(RELEASE);
    }
}
